import { expect, it } from "vitest";
import { toCanonicalText } from "../parse/canonical-text.ts";
import { PageSource } from "./page-source.ts";
import { parseBody } from "./parse-body.ts";

const show = (markdown: string): string =>
  toCanonicalText(parseBody(markdown, [], new PageSource("pages/a.md", "ours/pages/a.md", [])).children[0]!);

it.each([
  "rm cache_*_old tmp/*",
  "ls /var/*/log /srv/*/log",
  "rm -rf /*/cache /*/tmp",
  "rm *.log tmp*",
  "rm web-*-old db-*-old",
  "grep a.*b.*c",
  "cp *.* /tmp",
  "find . -path */node_modules/*",
  "ls src/**/a src/**/b",
  "SELECT count(*), count(*)",
  "Allow '*' and deny '*'",
  "2*3*4 and 2**8 or 2**9",
  "Edit __init__.py first",
  "rm -r app/__pycache__",
  "rm -r __pycache__/ first",
  "rm -rf /tmp/*cache*",
  "rm -rf ~/*cache*",
  "rm *_old tmp/*",
  "grep x *error*.log",
  "rm *tmp*/old",
  "rm *cache*old",
  "rm *A*.log",
  "rm *V*2",
  "rm *cache*-old",
  "rm *cache*.*",
  "rm *log*[0-9]",
  "rm *error*2026.log",
  "rm *cache*_old",
  "ls /opt/_old_/bin",
  "DEL user:*:a session:*:b",
])("keeps every character of %s, in a paragraph and in a table", (command) => {
  expect(show(command)).toBe(command);
  expect(show(`| Command |\n| --- |\n| ${command} |`)).toContain(command);
});

it.each([
  ["**S**ingle and *R*esponsible", "Single and Responsible"],
  ["A non-*blocking* call (*rarely*), and/**or** *a wait.*", "A non-blocking call (rarely), and/or a wait."],
  ["**/etc/nginx/** and **.env**", "/etc/nginx/ and .env"],
  ["Wait...*really* __*wait*__", "Wait...really wait"],
  ["*read*/*write* and _read_/_write_", "read/write and read/write"],
  ["*_Do not_* wait", "Do not wait"],
  ["Edit */etc/hosts* and *.gitignore*.", "Edit /etc/hosts and .gitignore."],
  ["It's __bold__. So is **this**.py", "It's bold. So is this.py"],
])("still reads %s as emphasis", (markdown, text) => {
  expect(show(markdown)).toBe(text);
});
