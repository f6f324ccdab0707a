import type pg from "pg";

/**
 * Returns a PostgreSQL client class that only its URL configures. The driver fills in whatever a URL leaves out from
 * variables such as `PGPORT`, `PGOPTIONS`, and `PGPASSWORD`, which are usually another application's. It has no option to
 * turn that off, but it only reads them in its constructor.
 */
export const createUrlOnlyClient = (Client: typeof pg.Client): typeof pg.Client =>
  class extends Client {
    constructor(config?: string | pg.ClientConfig) {
      const hidden = Object.entries(process.env).filter(([name]) => name.startsWith("PG"));
      for (const [name] of hidden) delete process.env[name];
      try {
        super(config);
      } finally {
        Object.assign(process.env, Object.fromEntries(hidden));
      }
      // The driver would look for a missing password in PGPASSFILE.
      if (!this.password) Object.assign(this, { password: rejectMissingPassword });
    }
  };

function rejectMissingPassword(): never {
  throw new Error("it needs a password, but the URL has none");
}
