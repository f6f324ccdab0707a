/** Points the button on a company's front page at the first unfinished step in the list above it. */
import { companyText } from "../../shared/i18n/company-text.ts";
import { siteUrl } from "../../shared/site-root.ts";
import { isDone, watchProgress } from "../course/progress.ts";

const button = document.querySelector<HTMLAnchorElement>(".company-start")!;
const steps = [...button.parentElement!.querySelectorAll<HTMLElement>("[data-step]")];

watchProgress(() => {
  const remaining = steps.filter((step) => !isDone(step.dataset["step"]!));
  button.textContent = remaining.length === steps.length ? companyText.start : companyText.continue;
  // After the last step, the contents know where the course goes on.
  button.setAttribute("href", remaining[0]?.querySelector("a")?.href ?? siteUrl("/short-book/"));
});
