/** The replica role, which executes decisions in slot order ("Paxos Made Moderately Complex", section 2, figure 1). */
import type { Message } from "@fieldbook/engine";
import type { KeyValueRequest } from "../shared/key-value-clients.ts";
import type { Command, Ctx, SlotCommand, State } from "./multi-paxos-state.ts";

/** Records decisions in any order and executes the ones that are next in sequence. */
export function decide(state: State, entries: readonly SlotCommand[], ctx: Ctx): void {
  for (const { slot, command } of entries) {
    if (!state.decided.has(slot)) state.decided.set(slot, command);
  }
  while (state.decided.has(state.performed + 1)) {
    state.performed += 1;
    performOnce(state, state.decided.get(state.performed)!, ctx);
  }
  if (state.decided.size > state.performed) ctx.mark("a decision waited for those before it");
}

/** `perform` in figure 1: a command that was also decided in an earlier slot is skipped. */
export function performOnce(state: State, command: Command, ctx: Ctx): void {
  if (command === null) return;
  const requestId = command.body.msg_id ?? 0;
  if (requestId <= (state.sessions.get(command.src) ?? -1)) return;
  state.sessions.set(command.src, requestId);
  perform(state, command, ctx);
}

/** Executes a command. The leader also responds to the client. */
export function perform(state: State, command: Message<KeyValueRequest>, ctx: Ctx): void {
  const { body } = command;
  const { value, version } = state.store.get(body.key) ?? { value: null, version: 0 };
  const matches = body.type !== "cas" || body.from === value;
  if (body.type === "write") state.store.set(body.key, { value: body.value, version: version + 1 });
  if (body.type === "cas" && matches) state.store.set(body.key, { value: body.to, version: version + 1 });
  if (state.leading?.active !== true) return;
  if (!matches) {
    const text = `expected ${body.from}, found ${value}`;
    return ctx.reply(command, { type: "error", code: 22, text });
  }
  if (body.type === "read") ctx.reply(command, { type: "read_ok", value });
  else ctx.reply(command, { type: body.type === "write" ? "write_ok" : "cas_ok" });
}
