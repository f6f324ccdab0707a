/** Ring membership, changed explicitly and spread by gossip: DeCandia et al., "Dynamo" (SOSP 2007), section 4.8.1. */

/** The number of times a node was added or removed, and whether it's currently a member. */
export interface Membership {
  readonly version: number;
  readonly present: boolean;
}

export type Members = Map<string, Membership>;
export type SerializedMembers = readonly (readonly [node: string, version: number, present: boolean])[];

export const listCurrentMembers = (members: Members): string[] =>
  [...members.keys()].filter((node) => members.get(node)!.present).toSorted();

export const serializeMembers = (members: Members): SerializedMembers =>
  [...members.keys()].toSorted().map((node) => {
    const { version, present } = members.get(node)!;
    return [node, version, present] as const;
  });

/** For each node, the later change wins. If an addition and a removal are concurrent, the addition wins. */
export function mergeMembers(members: Members, theirs: SerializedMembers): void {
  for (const [node, version, present] of theirs) {
    const ours = members.get(node);
    const later =
      ours === undefined || version > ours.version || (version === ours.version && present && !ours.present);
    if (later) members.set(node, { version, present });
  }
}
