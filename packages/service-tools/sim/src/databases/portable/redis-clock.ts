// Redis keeps the real time. Every expiry is stored as a virtual date, which is years away for the server, and the
// simulator deletes the keys that are due. The translation is in Lua, so that it also covers commands inside scripts.
import { createHash } from "node:crypto";
import { NoVerdictError } from "../../errors.ts";
import { epochMs } from "../../internals/clocks.ts";

/** It's on one line, so that a script's line numbers stay the same. The last argument is the time in microseconds. */
const prelude = `local redis = (function(real, micros)
  local now = math.floor(micros / 1000)
  local units = { EX = {1000, now}, PX = {1, now}, EXAT = {1000, 0}, PXAT = {1, 0} }
  local forms = { EXPIRE = 'EX', PEXPIRE = 'PX', EXPIREAT = 'EXAT', PEXPIREAT = 'PXAT', SETEX = 'EX', PSETEX = 'PX' }
  local function date(unit, given, mustBePositive)
    local count = tonumber(given)
    if not count or count % 1 ~= 0 then return given end
    if mustBePositive and count <= 0 then return '0' end
    local at = count * units[unit][1] + units[unit][2]
    return at <= now and '1' or string.format('%d', at)
  end
  local function wrap(call) return function(...)
    local a = {...}
    local name = string.upper(a[1])
    if name == 'TIME' then return { string.format('%d', micros / 1e6), string.format('%d', micros % 1e6) }
    elseif name == 'TTL' or name == 'PTTL' then
      local at = call('PEXPIRETIME', a[2])
      return at < 0 and at or name == 'PTTL' and at - now or math.floor((at - now + 500) / 1000)
    elseif name == 'SETEX' or name == 'PSETEX' then a = { 'SET', a[2], a[4], 'PXAT', date(forms[name], a[3], true) }
    elseif forms[name] then a[1], a[3] = 'PEXPIREAT', date(forms[name], a[3])
    elseif name == 'SET' or name == 'GETEX' then
      for i = name == 'SET' and 4 or 3, #a - 1 do
        local unit = string.upper(a[i])
        if units[unit] then a[i], a[i + 1] = 'PXAT', date(unit, a[i + 1], true) break end
      end
    elseif name == 'RESTORE' and tonumber(a[3]) ~= 0 then
      if not string.upper(table.concat(a, ' ', 5)):find('ABSTTL') then a[3], a[#a + 1] = date('PX', a[3]), 'ABSTTL' end
    elseif name == 'XADD' then
      for i = 3, #a do
        if a[i] == '*' then a[i] = string.format('%d-*', now) break end
        if tostring(a[i]):find('^%d+%-') and not string.upper(a[i - 1]):find('^[~=M]') then break end
      end
    end
    return call(unpack(a))
  end end
  return setmetatable({ call = wrap(real.call), pcall = wrap(real.pcall) }, { __index = real })
end)(redis, tonumber(table.remove(ARGV))); `.replaceAll(/\n */g, " ");

export const expireKeys = `for db = 0, 15 do redis.call('select', db)
  for _, key in ipairs(redis.call('keys', '*')) do
    local at = redis.call('pexpiretime', key)
    if at >= 0 and at < tonumber(ARGV[1]) then redis.call('del', key) end
  end end`;

const translated = /^(p?expire(at)?|p?setex|getex|p?ttl|time|restore|xadd)$/i;
const realClock = "xclaim|xautoclaim|xpending|xinfo|idletime|fcall(_ro)?|hp?expire(at)?|hp?ttl|h[gs]etex|wait(aof)?";
const [realCommand, realCall] = [
  new RegExp(`^(${realClock})$`, "i"),
  new RegExp(`call\\(\\s*["'](${realClock})["']`, "i"),
];

export class RedisClock {
  /** Each script's source, by its hash. */
  readonly #scripts = new Map<string, string>();

  rewrite(command: string[], nowMicros: number): string[] {
    const [name = "", first = "", ...rest] = command;
    const micros = String(epochMs * 1000 + nowMicros);
    const [, isHash, suffix = ""] = /^eval(sha)?(_ro)?$/i.exec(name) ?? [];
    const isEval = /^eval/i.test(name);
    const loaded = /^script$/i.test(name) && /^load$/i.test(first) ? rest[0] : undefined;
    const script = isHash ? this.#scripts.get(first.toLowerCase()) : isEval ? first : loaded;
    const [leak] = realCommand.exec(/^object$/i.test(name) ? first : name) ?? realCall.exec(script ?? "") ?? [];
    if (leak !== undefined) throw new NoVerdictError(`${leak} uses Redis's real clock, which isn't simulated.`);
    if (script !== undefined && !isHash)
      this.#scripts.set(createHash("sha1").update(script, "latin1").digest("hex"), script);
    if (isEval && script !== undefined)
      return [`EVAL${suffix}`, script.replace(/^(#!.*\n)?/, (shebang) => shebang + prelude), ...rest, micros];
    const hasExpiry = /^set$/i.test(name) && rest.slice(1).some((part) => /^[ep]x(at)?$/i.test(part));
    if (!hasExpiry && !translated.test(name)) return command;
    return ["EVAL", `${prelude}return redis.pcall(unpack(ARGV))`, "0", ...command, micros];
  }
}
