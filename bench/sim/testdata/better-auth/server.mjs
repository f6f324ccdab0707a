import { serve } from "@hono/node-server";
import { Hono } from "hono";
import { createAuth } from "./auth.mjs";

const auth = createAuth();
const app = new Hono().on(["GET", "POST"], "/api/auth/*", (context) => auth.handler(context.req.raw));
serve({ fetch: app.fetch, port: 3000 });
