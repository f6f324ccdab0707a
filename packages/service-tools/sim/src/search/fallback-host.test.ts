import { expect, it } from "vitest";
import { check, get, serve } from "../hosts.fixture.ts";

it("counts a fallback as reached if only some faults lead to it", async () => {
  const searched = check(
    async (sim) => {
      for (const name of ["primary", "fallback", "audit"]) await serve(sim, name, () => "ok");
      await serve(sim, "shop", async () => {
        await get("http://audit/").catch(String);
        return get("http://primary/").catch(() => get("http://fallback/").catch(String));
      });
      await get("http://shop/").catch(String);
    },
    { faults: ["reset"] },
  );
  await expect(searched).resolves.toMatchObject({ warnings: [] });
});
