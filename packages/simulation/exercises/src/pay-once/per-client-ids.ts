import type { Handlers } from "../exercise.ts";
import type { ExerciseContext } from "../exercise-context.ts";
import { withReply } from "./power-failure.ts";

interface Request {
  readonly src: string;
  readonly body: { readonly msg_id?: number };
}

/** Higher than any client's index, so that every ID stays positive. */
const firstId = 100;

/** Shifts a request's ID, if it has one. */
function shiftId(request: Request, direction: 1 | -1): Request {
  const { src, body } = request;
  if (body.msg_id === undefined) return request;
  const shift = firstId - Number(src.slice(1));
  return { ...request, body: { ...body, msg_id: body.msg_id + direction * shift } };
}

/**
 * Gives each client its own ID sequence. The engine numbers all clients' requests together, which would make an ID
 * unique on its own. Real clients don't coordinate, so here two consecutive payers use the same ID.
 */
export const withPerClientIds = (readerHandlers: Handlers): Handlers =>
  Object.fromEntries(
    Object.entries(readerHandlers).map(([name, handler]) => [
      name,
      (state, request, ctx) => {
        const context = ctx as ExerciseContext;
        // Restore the engine's ID in responses.
        const reply: ExerciseContext["reply"] = (original, body) => context.reply(shiftId(original, -1), body);
        handler(state, shiftId(request as Request, 1), withReply(context, reply));
      },
    ]),
  );
