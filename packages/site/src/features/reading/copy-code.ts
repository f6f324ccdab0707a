import { copyCode } from "../../shared/copy-code.ts";

for (const button of document.querySelectorAll<HTMLButtonElement>(".code-copy")) {
  button.hidden = false;
  button.addEventListener("click", () => {
    const block = document.getElementById(button.dataset["copies"] ?? "");
    const code = block?.querySelector<HTMLElement>(":scope > code") ?? block;
    const status = button.nextElementSibling;
    if (code === null || status === null) return;
    // With its final line break, a pasted step would run before the reader can check it.
    const isStep = code.matches(".runbook-code > *, .answer > pre > :is(.language-sh, .language-sql)");
    void copyCode(code, status, isStep ? code.textContent.trimEnd() : code.textContent);
  });
}
