// Asks Redis which commands only read and where their keys are, for both back ends.
import type { DecodedCall } from "@fieldbook/processes/traffic";

/** Positions count from the command's name. A negative `last` counts from the end, and a `step` of 0 means unknown. */
interface CommandInfo {
  readonly isRead: boolean;
  readonly first: number;
  readonly last: number;
  readonly step: number;
}

/** By name. A subcommand's name looks like `object|encoding`. */
export type RedisCommands = ReadonlyMap<string, CommandInfo>;

/** A script that describes every command, for `parseCommands`. */
export const readCommands = `local found = {}
  local function add(commands)
    for _, command in ipairs(commands) do
      local info = { isRead = false, first = command[4], last = command[5], step = command[6] }
      for _, flag in ipairs(command[3]) do info.isRead = info.isRead or flag.ok == 'readonly' end
      found[string.lower(command[1])] = info
      add(command[10] or {})
  end end
  add(redis.call('command'))
  return cjson.encode(found)`;

export const parseCommands = (reply: string): RedisCommands =>
  new Map(Object.entries(JSON.parse(reply) as Record<string, CommandInfo>));

/** Corrects a decoded call, in which every uncommon command counts as a write. */
export function classifyCommands(decoded: DecodedCall, known: RedisCommands | undefined): DecodedCall {
  if (decoded.kind !== "redis" || known === undefined) return decoded;
  const isCutOff = decoded.isWrite && !decoded.commands.some(({ isWrite }) => isWrite);
  const commands = decoded.commands.map((command) => {
    const { name, args } = command;
    const info = known.get(`${name}|${args[0]?.toLowerCase()}`) ?? known.get(name);
    if (info === undefined) return command;
    const { isRead, first, last, step } = info;
    const range = args.slice(first - 1, last < 0 ? args.length + last + 1 : last);
    const keys = step === 0 ? undefined : range.filter((_arg, index) => index % step === 0);
    return { ...command, keys, isWrite: command.isWrite && !isRead };
  });
  return { ...decoded, commands, isWrite: isCutOff || commands.some(({ isWrite }) => isWrite) };
}
