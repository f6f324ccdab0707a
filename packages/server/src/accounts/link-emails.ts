import type { Mail } from "../mail/mail-server.ts";

/**
 * Builds the URL for a secret. The secret goes in the fragment, which browsers never send, so it can't end up in a proxy
 * log or a `Referer` header. The script in pages/link-script.ts reads it from there.
 */
export const buildSecretUrl = (publicUrl: string, page: "invitation" | "new-password", secret: string): string =>
  `${publicUrl}/${page}/#${secret}`;

const footer = "If you weren't expecting this email, ignore it. Don't share the link.";

export function formatInvitationMail(to: string, inviter: string, publicUrl: string, secret: string): Mail {
  const link = buildSecretUrl(publicUrl, "invitation", secret);
  const text = `${inviter} invited you to the handbook at ${publicUrl}/\n\nUse this link to join. It expires seven days after you were invited:\n${link}\n\n${footer}\n`;
  return { to, subject: "[Fieldbook] Your invitation", text, key: link };
}

/** @param validFor For example, "an hour". */
export function formatPasswordResetMail(to: string, link: string, validFor: string): Mail {
  const text = `Use this link to reset your handbook password. It expires ${validFor} after it was requested:\n${link}\n\nResetting your password ends all your sessions and revokes your tokens. ${footer}\n`;
  return { to, subject: "[Fieldbook] Reset your password", text, key: link };
}
