/** Whether a URL fragment refers to a run. It's separate from `run-link.ts`, which only loads with the workbench. */
export const isRunFragment = (fragment: string): boolean => /^#(?:run|packed|saved|thread)=/.test(fragment);
