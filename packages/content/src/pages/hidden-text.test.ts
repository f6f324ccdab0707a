import { describe, expect, it } from "vitest";
import { assemble, listBlockTexts, paths, pin, useEdition, write, writeEdition } from "../editions/edition.fixture.ts";
import { listDiffLines } from "../edits/diff-lines.ts";
import { applyEdit, draftSuggestion, planEdit } from "../edits/plan-edit.ts";
import { findTargets } from "../edits/suggest.fixture.ts";
import { removeHiddenMarkup, removeHiddenText } from "./hidden-text.ts";

const inline = [
  "<!-- SECRET -->",
  "%%SECRET%%",
  " %% ${f%%.*} SECRET %%",
  "[a [b] <!-- c --> `]` SECRET]{.hidden}",
  "[SECRET]{#a .b .content-hidden}",
  '[SECRET]{style="display: none"}',
  " **a *SECRET***{: .d-none} ",
  "[SECRET](a.md){:hidden}",
  "[SECRET][id]{: hidden}",
  '<span v-if="false">SECRET</span>',
  "{excerpt:hidden=true}SECRET{excerpt}",
  "%% it`s SECRET` %%",
  "%% 50%% SECRET %%",
  "{# SECRET #}",
  "{#SECRET#}",
  "{#- SECRET {a} -#}",
  "{/* SECRET */}",
  "{{/* SECRET */}}",
  "{{- /* SECRET */ -}}",
  "{{! SECRET }}",
  "{{!-- }} SECRET --}}",
  "{% # SECRET %}",
  "{%- comment -%}{% comment %}a{% endcomment %}SECRET{%- endcomment -%}",
  "{{< comment >}}SECRET{{< /comment >}}",
  "{::comment}SECRET{:/}",
  "{>>SECRET<<}",
  "<%# SECRET %>",
  "<span hidden><span>a</span>SECRET</span>",
  '<SPAN title="a > b" HIDDEN="false">SECRET</SPAN>',
  '<span style="color: red; DISPLAY : /**/ none !important">SECRET</span>',
  "<b style=visibility&#58;hidden>SECRET</b>",
  '<i style="opacity: 0">SECRET</i>',
  '<span class="a d-none">SECRET</span>',
  "<Box style={{ display: 'none' }}>SECRET</Box>",
  "<span hidden><!-- </span> -->SECRET</span>",
  '<span class="d-none d-md-none hover:block">SECRET</span>',
  '<span class="hidden md:flex-row lg:grid-cols-2 xl:table-auto">SECRET</span>',
  "<ac:placeholder>SECRET</ac:placeholder>",
  "<template>SECRET</template>",
  "<noscript>SECRET</noscript>",
  '<img hidden src="a.png" alt="SECRET">',
  '<input type="hidden" value="SECRET">',
];

const blocks = [
  "<!--\n\n```\nSECRET\n\n-->",
  "%%\n\n```mermaid\n%% a\n```\n\nSECRET\n%%",
  "{% comment %}\n\n# SECRET\n\n~~~\n{% endcomment %}",
  "<div\n  hidden>\n\n<div>\n\n```\n</div>\n```\n\n</div>\n\nSECRET\n\n</div>",
  "<table><tr hidden><td>SECRET</td></tr></table>",
  "<pre>a <span hidden>SECRET</span></pre>",
  "<dialog>\n\nSECRET\n\n</dialog>",
  "#+BEGIN_COMMENT\nSECRET\n#+END_COMMENT",
  "- a\n\n  ```mermaid\n  graph TD\n    %% `SECRET %% SECRET\n  ```",
  "Text.\n[//]: # (a (b) SECRET)",
  "[//]: # (a (b)\n\nSECRET)",
  '[comment]: <> "SECRET"',
  "[note]: # a SECRET",
  "!!! note\n\n    %%SECRET%%",
  "- a\n\n    {# SECRET #}",
  "It costs 50%% SECRET %%",
  "At 50%% of disk. %%SECRET%%",
  "https://a.example/%%SECRET%%",
  "SECRET {# a #}\nSECRET\n{: .d-none }",
  "{: hidden}\nSECRET\nSECRET",
  "- SECRET\n\n- SECRET\n{: .hidden}",
  "```\nSECRET\n\nSECRET\n```\n{: .hidden}",
  "## SECRET {: .d-none}",
  "SECRET\nSECRET {.hidden}",
  ":::note[SECRET]{.hidden}\nSECRET\n:::",
  "```sh {.hidden}\nSECRET\n```",
  "```{note} SECRET\n:name: a\n:class: wide hidden\nSECRET\n```",
  '::: {.content-visible when-format="pdf"}\nSECRET\n:::',
  '::: {.content-visible when-profile="internal"}\nSECRET\n:::',
  "```{mermaid}\ngraph TD\n%% SECRET\n```",
  "::: {.hidden}\n::: note\na\n:::\n\n```\n:::\n```\nSECRET\n:::",
  "::: hidden\nSECRET\n:::",
  ':::: {.content-hidden when-format="html"}\nSECRET\n::::',
  "```{comment}\nSECRET\n```",
  "````{comment}\n```\na\n```\nSECRET\n````",
  ":::{comment}\nSECRET\n:::",
  '<ac:structured-macro ac:name="excerpt">\n<ac:parameter ac:name="name">a</ac:parameter><ac:parameter ac:name="hidden">true</ac:parameter><ac:structured-macro ac:name="toc"/>SECRET</ac:structured-macro>',
];

describe("removeHiddenText", () => {
  it.each([...inline.map((markup) => `a${markup}b`), ...blocks])("removes %j, and nothing else", (markup) => {
    const { text, spans } = removeHiddenText(`Before.\n\n${markup}\n\nAfter %%SECRET%% \`%%code%%\`.\n`);
    expect(text).not.toContain("SECRET");
    expect(text).toMatch(/^Before\.\n[^]*\nAfter `%%code%%`\.\n$/);
    expect(spans.filter(({ warning }) => warning && !warning.problem.includes("touches a word"))).toEqual([]);
  });

  it.each([
    ["Use %%time or %%bash.", true],
    ["Call.%%Their fault%%", true],
    ["Call%% their fault %%", true],
    ["Call. %% Their fault %%", false],
    ["%%\nTheir fault\n%%", false],
  ])("hides the pair in %j, and only warns if it touches a word", (source, warns) => {
    expect(removeHiddenText(source).spans.map(({ warning }) => warning !== undefined)).toEqual([warns]);
  });

  it.each([
    ["# Title\nSECRET\n{: .hidden}\nText.", "# Title\nText."],
    ["- a\n- {: .hidden} SECRET\n  - SECRET\n- b", "- a\n- b"],
    ["> a\n>\n> SECRET\n> {: .hidden}\n\nb", "> a\n>\n\nb"],
    ["- a\n  - b\n  - SECRET\n    SECRET {.hidden}\n    - SECRET\n- c", "- a\n  - b\n- c"],
    ["- a\n\n  SECRET {.hidden}\n- b", "- a\n\n- b"],
    ["%% 50%% SECRET %%\na\n\nIt costs 50%% SECRET %%", "a\n\nIt costs 50"],
    ["Disk is 50%% full. %%\nSECRET\n%%\n\nAfter. %% SECRET %%\n", "Disk is 50%% full.\n\nAfter.\n"],
    ["[a] and [SECRET]{.hidden} b", "[a] and b"],
    ["${f%%.*} %% SECRET %% ${g%%/*}", "${f%%.*} ${g%%/*}"],
  ])("keeps the neighbors of the hidden text in %j", (source, text) =>
    expect(removeHiddenText(source).text).toBe(text),
  );

  it.each([
    "<!--",
    "%%",
    "{# ",
    "{/* ",
    "{% comment %}",
    "<div hidden>",
    "<template>",
    "[//]: # (",
    "{% if a %}",
    "::: {.hidden}\n",
  ])("leaves out everything after an unclosed %j, with a warning", (mark) => {
    const { text, spans } = removeHiddenText(`Before.\n\n${mark}SECRET\n\nSECRET`);
    expect(text.trim()).toBe("Before.");
    expect(spans).toMatchObject([{ line: 3 }]);
    expect(spans[0]!.warning?.problem).toContain("never closed");
  });

  it.each([
    "Disk at 50%% and memory at 60%%.\n\nThen 70%% ",
    "Use ${f%%.*} and ${list[0]%%/*}, then ${1%%%*}.",
    '<div hidden="until-found">a</div>',
    "Add {: .hidden} to ${hidden}, or `[a]{.hidden}`.\n{: .note}\n\n{:hidden => true}\n\n% ls",
    "````md\n```{comment}\na\n```\n\n::: {.hidden}\nb\n{: .hidden}\n````",
    '::: {.content-hidden when-format="pdf"}\na\n:::\n\n[b]{.d-none .d-md-block} <b v-if="falsey">c</b>',
    '<ac:structured-macro><ac:parameter ac:name="hidden">false</ac:parameter>a</ac:structured-macro>',
    "Count ${#array[@]} and ${#name}.",
    "## A {#a}\n\n## B {#b .wide}\n\n::claim{#c}\n\n{{#include a}}",
    String.raw`\%\% and \{# and \<!-- a`,
    "Pass <template> and <your hidden file>.",
    '[Top][top]\n\n[top]: # "Back"',
    "[a](https://a.example/?q=%%a%%)",
    '<p aria-hidden="true" title="hidden" style="overflow: hidden; opacity: 0.5; font-size: 0.9em">a</p>',
    `<a ${'x="y" '.repeat(40)}`,
    '<p class="d-none d-md-block">a</p> <p class="hidden lg:flex">b</p>',
    '<p class="d-none d-md-table-cell">a</p> <p class="hidden lg:inline-flex">b</p>',
    '::: {.content-visible when-format="html"}\na\n:::\n\n```{note}\n:class: dropdown\nb\n```\n\n```sh {1}\nc\n```',
    "```mermaid\n%%{init: {}}%%\ngraph TD\nA[50%% full]\n```\n\n```erlang\n%% a\n```",
    "<pre>for %%i in (a) do echo %%i</pre>",
    "!!! note\n    ```\n    %% a\n    ```",
    "<div>\n```\n<!-- a\n```\n</div>",
  ])("keeps %j", (text) => expect(removeHiddenText(text).text).toBe(text));

  it("doesn't show a later comment if an unclosed diagram swallows a comment's closing mark", () => {
    expect(removeHiddenText("%%\n```mermaid\n%%\n```\n\nText %%SECRET%%.").text).not.toContain("SECRET");
  });

  it("ends Markdoc's condition at its closing tag", () => {
    expect(removeHiddenText("a {% if $internal %}SECRET{% /if %} b").text).toBe("a b");
  });

  it("keeps code as typed, and removes the same markup from prose, in any order", () => {
    let seed = 1;
    const pick = <Item>(items: readonly Item[]): Item =>
      items[(seed = (seed * 48_271) % 2_147_483_647) % items.length]!;
    for (let run = 0; run < 40; run += 1) {
      const samples = Array.from({ length: 3 }, () => pick(inline).replace("SECRET", "KEPT"));
      const code = [`\`\`\` ${samples[0]} \`\`\``, `~~~~\n${samples[1]}\n~~~~`, `Code:\n\n    ${samples[2]}`];
      const source = code.flatMap((item) => [pick([...inline, ...blocks]), "Text.", item]).join("\n\n");
      const { text } = removeHiddenMarkup(source);
      expect(text, source).not.toContain("SECRET");
      for (const item of code) expect(text, source).toContain(item);
    }
  });
});

describe("an edition", () => {
  useEdition();

  it("keeps a table and a paragraph whole, and reports what it left out", () => {
    const table = "| A |\n| - |\n%% a %%\n| b |\n";
    writeEdition("", { "pages/a.md": `${table}\nOne %% a\nb\n\nc %% two\n{# a\nb\nc #}\nthree.\n\n## %% a %%` });
    const { pages, warnings, notices } = assemble();
    expect(pages[0]!.blocks.slice(0, 2).map(({ text }) => text)).toEqual(["A\nb", "One two\nthree."]);
    expect(warnings.map(String)).toEqual([expect.stringMatching(/a.md:6: .*later paragraph/)]);
    expect(notices).toEqual([expect.stringContaining("ours/pages/a.md:3,10,15: A comment")]);
  });

  it("removes hidden text from titles, contents, alerts, and passages, and doesn't attach Markdown", () => {
    writeEdition("blocks: [{ after: physics/reads#quorums, why: w, text: 'Ours<!-- SECRET -->. {# SECRET #}' }]", {
      "pages/a.md":
        "---\ntitle: A <!-- SECRET -->\ndescription: B %%SECRET%%\nquestions: ['C {# SECRET #}']\n---\n[c](c.mdx)",
      "pages/b.md": "<style>.x { display: none }</style>\n\n# B <span class=x>SECRET</span>",
      "pages/c.mdx": "{/* SECRET */}",
      "pages/SUMMARY.md": "- [A %%SECRET%%](a.md)\n<div hidden>\n\n- SECRET\n\n</div>\n\n- [B <!-- SECRET -->](b.md)",
    });
    const { pages, contents, files, warnings } = assemble();
    expect(JSON.stringify([pages, contents, warnings.map(String)])).not.toContain("SECRET");
    expect([contents.map(({ title }) => title), files.size]).toEqual([["A", "B"], 0]);
    expect(listBlockTexts("physics/reads")).toContain("Ours.");
  });

  it("shows text that's only hidden in print or until it's found", () => {
    const style = "<style>@media print { .a { display: none } .b { display: none } } .b { display: none }</style>";
    writeEdition("", {
      "pages/a.md": `${style}\n\n<p class="a">A</p>\n\n<p class="b md:block">B</p>\n\n<p hidden="until-found">C</p>`,
    });
    const [page] = assemble().pages;
    expect(page!.blocks.map(({ text }) => text)).toEqual(["A", "C"]);
    expect(JSON.stringify(page)).not.toContain("until-found");
  });

  it("leaves no trace of a comment in an image's alt text", () => {
    writeEdition("", {
      "pages/a.md": "![Map <!-- SECRET -->](missing.png) ![B <!-- SECRET -->](b.png)",
      "pages/b.png": "",
    });
    const page = assemble().pages[0]!;
    expect(page.blocks[0]!.text).toContain("Map");
    expect(JSON.stringify(page.blocks)).not.toMatch(/SECRET|!--/);
  });

  it("removes a diagram's comments, and keeps them in the file when the page is edited", () => {
    const file = "```mermaid\ngraph TD\n  %% SECRET\n  A --> B\n```\n\nGo now.\n";
    writeEdition("", { "pages/a.md": file });
    const { pages, warnings, notices } = assemble();
    expect([pages[0]!.blocks[0]!.text, warnings, notices]).toEqual(["graph TD\n  A --> B", [], []]);
    expect(suggest("pages/a.md", "Go now.", "Go later.")).toBe(file.replace("now", "later"));
  });

  function suggest(file: string, quote: string, suggestion: string): string {
    const target = findTargets(assemble(), paths.book, quote)[0]!;
    const { edit } = planEdit(target, suggestion);
    expect(JSON.stringify([draftSuggestion(target), listDiffLines(edit)])).not.toContain("SECRET");
    return applyEdit(edit, target.fileText).get(file)!;
  }

  it.each([
    "%%Restart it now. SECRET%% Restart it NOW.\n",
    "Restart <span hidden>it now SECRET</span>it NOW<!-- SECRET -->.\n",
    "Restart it NOW %%SECRET%%.\n",
    "---\ntitle: A\n---\nFirst.\n\n{# SECRET\n\nRestart it now. #} Restart it NOW.\n%%\nSECRET\n%%\n\nLast.\n",
  ])("patches the visible words of %j, and keeps the hidden text", (template) => {
    writeEdition("", { "pages/a.md": template.replace("NOW", "now") });
    expect(suggest("pages/a.md", "Restart it now", "Restart it later")).toBe(template.replace("NOW", "later"));
  });

  it("patches a passage without showing its hidden text", () => {
    writeEdition(
      "blocks:\n  - after: physics/reads#quorums\n    why: w\n    text: |\n      Go now.\n\n      %%SECRET%%\n",
    );
    pin();
    expect(suggest("edition.yaml", "Go now.", "Go later.")).toContain("Go later.\n\n      %%SECRET%%\n");
  });

  it("shows a comment's marks if a suggestion has them", () => {
    writeEdition("", { "pages/a.md": "Go now.\n\nLast %%SECRET%%.\n" });
    write("pages/a.md", suggest("pages/a.md", "Go now.", "Go %% now."));
    expect(assemble().pages[0]!.blocks.map(({ text }) => text)).toEqual(["Go %% now.", "Last ."]);
  });
});
