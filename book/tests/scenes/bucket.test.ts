import { selectEvents } from "@fieldbook/lab/internal";
import { test } from "vitest";
import { expectRecount } from "./scenes.fixture.ts";

test("the admitted requests are those that got a token", () => {
  expectRecount(
    "fixed-windows-admit-double-bursts",
    "admitted",
    (events) => selectEvents(events, "attempt").filter(({ outcome }) => outcome === "ok").length,
  );
});

test("an outage goes unnoticed until the page, or else until it ends", () => {
  expectRecount("waiting-an-hour-wakes-nobody", "unnoticed", (events) => {
    const [outage, page] = ["danger", "page"].map((wanted) =>
      selectEvents(events, "mark").find(({ name }) => name === wanted),
    );
    return (page?.at ?? outage!.until!) - outage!.at;
  });
});
