import { expect, it } from "vitest";
import { renderPost } from "./render-post.ts";

it.each([
  "rm cache_*_old tmp/*",
  "Open __init__.py",
  "2*3*4 and 2**8 or 2**9",
  "rm *.log tmp*",
  "grep a.*b.*c",
  "SELECT count(*), count(*)",
  "rm web-*-old db-*-old",
  "ls src/**/a src/**/b",
  "rm -rf /tmp/*cache*",
  "grep x *error*.log",
  "rm *cache*-old",
  "rm *cache*.*",
  "rm *log*[0-9]",
  "ls /opt/_old_/bin",
])("shows %s as it was typed", (text) => expect(renderPost(text)).toBe(`<p>${text}</p>`));

it.each([
  ["Do *not* run it (**ever**).", "Do <em>not</em> run it (<strong>ever</strong>)."],
  ["***Stop.*** _Then_ wait", "<em><strong>Stop.</strong></em> <em>Then</em> wait"],
  ["**Set 2*3*4 first**", "<strong>Set 2*3*4 first</strong>"],
  ["**.env** has **read**/**write**", "<strong>.env</strong> has <strong>read</strong>/<strong>write</strong>"],
  ["Run `ls`*now*", "Run <code>ls</code><em>now</em>"],
  ["这是**重要**的", "这是<strong>重要</strong>的"],
])("keeps the emphasis in %s", (text, html) => expect(renderPost(text)).toBe(`<p>${html}</p>`));

it.each([
  String.raw`del C:\tmp\*.log C:\*.bak`,
  String.raw`dir \\files\backups\_old\.git`,
  String.raw`find . -exec rm {} \;`,
  String.raw`grep 'a\.b\(c\)' and echo \$HOME`,
])("keeps the backslashes in %s", (text) => expect(renderPost(text)).toBe(`<p>${text}</p>`));

it.each([
  [String.raw`\*not emphasis\* and pg\_ctl`, "*not emphasis* and pg_ctl"],
  [String.raw`1\. Not a list`, "1. Not a list"],
  // A decision's memo escapes all of its text.
  [String.raw`C:\\tmp\\\*.log`, String.raw`C:\tmp\*.log`],
])("still reads the escapes in %s", (text, shown) => expect(renderPost(text)).toBe(`<p>${shown}</p>`));
