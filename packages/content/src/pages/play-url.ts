/**
 * Returns the URL of a playable page's play view, which only has the alert and the command. It's outside `/pages/`,
 * where any URL could be another page's.
 */
export const getPlayUrl = (pageUrl: string): string => `/practice${pageUrl}`;
