import { renderClaim } from "@fieldbook/site/static";
import type { SiteBook } from "@fieldbook/site/static";
import { toHtml } from "hast-util-to-html";
import { buildPrintStylesheet } from "./styles.ts";
import { getChildren, element, toStaticTree } from "./tree.ts";

/**
 * Renders each claim as a self-contained page with its sentence, both verdicts, figure, parameters, seed, engine, and
 * date.
 *
 * @returns The pages by file name.
 */
export function claimFigures(book: SiteBook): ReadonlyMap<string, string> {
  const styles = buildPrintStylesheet();
  return new Map(
    [...book.claims.values()].map((claim) => {
      const tree = toStaticTree(renderClaim(claim.id, book), {
        prefix: "",
        headingOffset: 0,
        urlOf: () => undefined,
      });
      const head = element("head", {}, [
        element("meta", { charSet: "utf-8" }, []),
        element("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }, []),
        element("title", {}, [claim.description]),
        element("style", {}, [styles]),
      ]);
      const html = element("html", { lang: "en" }, [
        head,
        element("body", {}, [element("main", {}, getChildren(tree))]),
      ]);
      return [`${claim.id}.html`, `<!doctype html>\n${toHtml(html)}\n`] as const;
    }),
  );
}
