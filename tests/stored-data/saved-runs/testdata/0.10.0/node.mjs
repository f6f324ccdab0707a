#!/usr/bin/env node
// Echoes correctly, but every node generates the same IDs.
import { createInterface } from "node:readline";

let lastId = 0;
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const fields = { init: {}, echo: { echo: body.echo }, generate: { id: ++lastId } }[body.type];
  const reply = { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
