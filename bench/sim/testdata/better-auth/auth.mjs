import { betterAuth } from "better-auth";
import pg from "pg";

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
// Without both listeners, a dropped connection kills the process and ends the search.
pool.on("error", console.error).on("connect", (client) => client.on("error", console.error));
export const options = { database: pool, baseURL: "http://auth:3000", emailAndPassword: { enabled: true } };
export const createAuth = () => betterAuth(options);
