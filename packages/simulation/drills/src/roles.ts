import type { Drill, Panel } from "./drill.ts";

/** A role in team play. Each role sees a different part of the system, so the players have to talk. */
export interface Role {
  /** The ID used in links, such as "engineer-orders". */
  readonly id: string;
  readonly kind: "commander" | "liaison" | "engineer" | "scribe";
  /** For example, "Engineer for orders". */
  readonly name: string;
  /** The role's panels. They open instantly because the team investigates in parallel. */
  readonly panels: readonly Panel[];
}

/** Returns a drill's roles, commander first. A drill with `leads` has none. */
export function listRoles({ leads, panels, graph }: Drill): readonly Role[] {
  if (leads) return [];
  const instant = panels.map((panel) => ({ ...panel, takes: 0 }));
  const engineers = Object.keys(graph.services).map((service): Role => ({
    id: `engineer-${service}`,
    kind: "engineer",
    name: `Engineer for ${service}`,
    panels: instant.flatMap((panel) => {
      if (panel.kind === "services") return { ...panel, name: `Metrics for ${service}`, only: service };
      return panel.seenBy === service ? panel : [];
    }),
  }));
  const documents = instant.filter(({ kind, seenBy }) => kind === "text" && seenBy === undefined);
  return [
    { id: "commander", kind: "commander", name: "Incident commander", panels: [] },
    {
      id: "liaison",
      kind: "liaison",
      name: "Customer liaison",
      panels: instant.filter(({ kind }) => kind === "trace"),
    },
    ...engineers,
    {
      id: "scribe",
      kind: "scribe",
      name: "Scribe",
      panels: [...instant.filter(({ kind }) => kind === "changes"), ...documents],
    },
  ];
}

/** Restricts a drill and its variants to the panels that a role can see. */
export function applyRole(drill: Drill, role: Role | undefined): Drill {
  if (role === undefined) return drill;
  const { panels } = listRoles(drill).find(({ id }) => id === role.id) ?? role;
  return { ...drill, panels, variants: drill.variants.map((variant) => applyRole(variant, role)) };
}

/** Returns the roles that can see the clue. */
export function listRolesWithClue(drill: Drill): readonly Role[] {
  const { panel: cluePanel, seenBy } = drill.debrief.clue;
  // An engineer's metrics panel includes the service's instances and logs.
  const panel = drill.panels.some(({ id }) => id === cluePanel) ? cluePanel : "services";
  const roles = listRoles(drill).filter(({ panels }) => panels.some(({ id }) => id === panel));
  return seenBy === undefined ? roles : roles.filter(({ id }) => id === `engineer-${seenBy}`);
}
