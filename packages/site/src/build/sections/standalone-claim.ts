import { renderScene } from "../../features/scene/static-scene.ts";
import { uiText } from "../../shared/i18n/ui-text.ts";
import { reuseForClaim } from "../result-store/reuse-rendered.ts";
import { findClaimView } from "../data/site-book.ts";
import type { SiteBook } from "../data/site-book.ts";
import { renderPlaygroundLink } from "./playground-link.ts";
import { renderClaim } from "./render-options.ts";

/** Renders a claim for its short URL. A scene explains itself, so it's shown even if the chapter has another form. */
export function renderEmbeddedClaim(id: string, book: SiteBook): string {
  const view = findClaimView(id, book);
  const isScene = book.claims.get(id)!.scene !== undefined && view?.controls === undefined;
  return renderClaim(id, book, undefined, { place: "lesson", view: isScene ? { ...view, form: "scene" } : view });
}

/** Returns the still frame for a claim's link preview, if it has a scene. */
export const drawPreviewFrame = (id: string, book: SiteBook) =>
  reuseForClaim(id, book, ["preview frame"], () => renderScene(book.claims.get(id)!)?.preview);

/** Renders a claim's evidence, where a sentence or a scene becomes bars, and the parameters replace the controls. */
export function renderEvidence(id: string, book: SiteBook): string {
  const view = { ...findClaimView(id, book), controls: [] };
  const form = view.form ?? (book.claims.get(id)!.scene && "scene");
  const hasRows = form !== "sentence" && form !== "scene";
  const link = reuseForClaim(id, book, ["playground link"], () => renderPlaygroundLink(book.claims.get(id)!));
  return renderClaim(id, book, () => link, {
    place: "evidence",
    view: hasRows ? view : { ...view, form: "columns", title: uiText.figure.results },
  });
}
