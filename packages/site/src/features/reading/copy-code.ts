import { copyCode } from "../../shared/copy-code.ts";

for (const button of document.querySelectorAll<HTMLButtonElement>(".code-copy")) {
  button.hidden = false;
  button.addEventListener("click", () => {
    const block = document.getElementById(button.dataset["copies"] ?? "");
    const code = block?.querySelector<HTMLElement>(":scope > code") ?? block;
    const status = button.nextElementSibling;
    if (code === null || status === null) return;
    void copyCode(code, status);
  });
}
