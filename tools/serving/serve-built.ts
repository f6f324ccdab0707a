// The server for `npm start` when the site is already built.
import { runServer } from "../../packages/server/src/run-server.ts";

await runServer(process.argv.slice(2), undefined, { isNpmStart: true });
