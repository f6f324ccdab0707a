import { expect, it } from "vitest";
import { listRuntimeTokens } from "./parse-module.ts";
import { normalizeCode } from "./runtime-code.ts";

const normalize = (text: string): string => normalizeCode(listRuntimeTokens(text, "a.ts"));

it.each([
  ["comments", "/** Adds. */ const a = 1 + /* why */ 2; // done", "const a = 1 + 2;"],
  ["annotations", "function f<T>(a: T, b?: number): T { return a! as T; }", "function f(a, b) { return a; }"],
  ["type declarations", "export interface A { a: 1 }\nexport type B = 2;\nf();", "f();"],
  ["type imports", 'import type { A } from "./a.ts"; export type { B } from "./b.ts"; f();', "f();"],
  ["type specifiers", 'import { type A, b, type C } from "./a.ts";', 'import { b } from "./a.ts";'],
  ["modifiers", "abstract class A { private readonly a: 1 = 1; abstract b(): void; }", "class A { a = 1; }"],
  ["a cast's parentheses", "const a = (b as B).c;", "const a = b.c;"],
  ["line breaks and trailing commas", "f(\n  [\n    1,\n  ],\n  {\n    a,\n  },\n);", "f([1], { a });"],
  ["a wrapped expression", "function f() { return (\n a &&\n b\n); }", "function f() { return a && b; }"],
  ["quotes", "f('a');", 'f("a");'],
])("ignores %s", (_, a, b) => {
  expect(normalize(a)).toBe(normalize(b));
});

it.each([
  ["a number", "f(1);", "f(2);"],
  ["spaces in a string", 'f("a b");', 'f("a  b");'],
  ["a comment in a template", "f(`a // b`);", "f(`a // c`);"],
  ["spaces in a regular expression", "f(/a b/);", "f(/ab/);"],
  ["precedence", "x = (a + b) * c;", "x = a + b * c;"],
  ["the comma operator", "f((a, b));", "f(a, b);"],
  ["a call", "x = f(a);", "x = f; a;"],
  ["an object and a block", "f(() => ({}));", "f(() => {});"],
  ["a hole in an array", "x = [a, ,];", "x = [a,];"],
  ["a line break after return", "function f() { return\n1; }", "function f() { return 1; }"],
  ["a line break before an increment", "a\n++\nb", "a++\nb"],
  ["negation", "f(!a);", "f(a);"],
])("detects %s", (_, a, b) => {
  expect(normalize(a)).not.toBe(normalize(b));
});
