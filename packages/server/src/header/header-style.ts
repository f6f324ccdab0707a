export const headerStylePath = "/threads/header.css";

/** Styles for the account menu and the notices above a page. The server has them because older built sites don't. */
export const headerStyle = `.site-header > .account-open { position: relative; }
.site-header > .search-open[hidden] ~ .account-open { margin-inline-start: auto; }
.account-unread { min-width: 1.1rem; padding-inline: 0.25rem; border-radius: 1rem; background: var(--accent);
  color: var(--on-accent); font: 650 0.75rem / 1.1rem var(--font-interface); text-align: center; }
.account-open .account-unread { position: absolute; top: 0.2rem; right: 0; }
#account-menu { inset: var(--header-height) max(2rem, 50% - 43rem) auto auto; min-width: 12rem; margin: 0; padding: 0.375rem;
  border: 1px solid var(--line); border-radius: 0.5rem; background: var(--card); color: var(--ink); box-shadow: var(--card-shadow); }
#account-menu a { display: flex; gap: 1rem; align-items: center; justify-content: space-between; min-height: 2.75rem;
  padding-inline: 0.75rem; border-radius: 0.25rem; color: inherit; text-decoration: none; }
#account-menu a:hover { background: var(--paper-raised); }
.build-failure, .outage-notice { width: min(var(--page-width), 100% - 2 * var(--gutter)); margin: 1rem auto 0; padding: 0.75rem 1rem;
  border-inline-start: 4px solid var(--loss); background: var(--loss-soft); color: var(--ink); }
.threads-header ~ .build-failure { width: min(44rem, 100% - 2rem); }
.build-failure samp { display: block; margin-block: 0.5rem 0.25rem; font: 0.85rem / 1.45 var(--font-code);
  white-space: pre-wrap; overflow-wrap: anywhere; }
@media (max-width: 59.99rem) { #account-menu { right: 0.45rem; } }
@media print { .build-failure, .outage-notice { display: none; } }
`;
