// Finds the values in a request, so that they can be matched with the data or replaced.
import type { Step } from "../types.ts";

export interface RequestValue {
  /** A number is a header's position. */
  readonly part: "path" | "body" | number;
  readonly start: number;
  /** As it's written, without a JSON string's quotes. */
  readonly text: string;
}

const maxSearchedChars = 10_000;
/** A key is matched without a group, so that it's skipped. */
const jsonValue = /"(?:[^"\\]|\\.)*"\s*:|"((?:[^"\\]|\\.)*)"|([\d.]+|true|false)/dg;
const formValue = /=([^&]+)/dg;
const pathValue = /[/=]([^/?&=]+)/dg;
const headerValue = /^(?:\w+ )?(\S+)$/dg;
/** These describe the message or the browser, and not the operation. */
export const transportHeader =
  /^(accept|content-|transfer-|sec-|cache-control|connection|host|origin|pragma|priority|referer|user-agent)/;

function findValues(part: RequestValue["part"], whole: string, pattern: RegExp): RequestValue[] {
  // References to earlier responses and escapes have to stay as they are.
  const searched = whole.slice(0, maxSearchedChars).replaceAll(/\{\{[^{}]*\}\}/g, ({ length }) => "\0".repeat(length));
  return [...searched.matchAll(pattern)].flatMap((match) => {
    const group = match[1] === undefined ? 2 : 1;
    const text = match[group];
    return !text || /[\0\\]/.test(text) ? [] : [{ part, text, start: match.indices![group]![0] }];
  });
}

/** Lists the values in a request's URL, its JSON body or form, and its headers. */
export function listValues({ path, body, headers }: Step): RequestValue[] {
  const isJson = /^\s*[[{]/.test(body);
  return [
    ...findValues("path", path, pathValue),
    ...(isJson || /^[^\s=]+=\S*$/.test(body) ? findValues("body", body, isJson ? jsonValue : formValue) : []),
    ...headers.flatMap(([name, value], index) =>
      transportHeader.test(name) ? [] : findValues(index, value, headerValue),
    ),
  ];
}

export function replaceValues(step: Step, edits: readonly (readonly [old: RequestValue, text: string])[]): Step {
  const lastFirst = edits.toSorted(([a], [b]) => b.start - a.start);
  const edit = (part: RequestValue["part"], whole: string): string => {
    let result = whole;
    for (const [old, text] of lastFirst)
      if (old.part === part) result = result.slice(0, old.start) + text + result.slice(old.start + old.text.length);
    return result;
  };
  const headers = step.headers.map(([name, value], index) => [name, edit(index, value)] as const);
  return { ...step, path: edit("path", step.path), body: edit("body", step.body), headers };
}
