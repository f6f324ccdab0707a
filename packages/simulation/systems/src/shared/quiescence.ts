import type { Body, Property } from "@fieldbook/engine";
import { quiescenceWording } from "@fieldbook/engine/former-wordings";

/** How many times a replica may resend acknowledged data before we conclude that it never stops. */
const maxResends = 20;

/**
 * The property that replicas go quiet when there are no new updates, since every message has a cost.
 *
 * @param getItems Names the items that a message between replicas carries or acknowledges.
 */
export function quiescence<State>(type: string, getItems: (body: Body) => readonly string[]): Property<State> {
  return {
    id: "traffic-ends",
    description: "Replicas stop sending once they're in sync.",
    formerWording: quiescenceWording,
    watch() {
      const links = new Map<string, { readonly state: State; readonly acknowledged: Set<string>; resends: number }>();
      return ({ name, state }, _nodes, _time, message, event) => {
        const getLink = (peer: string): { readonly acknowledged: Set<string>; resends: number } => {
          const existing = links.get(`${name} ${peer}`);
          // A crashed node forgets what was acknowledged.
          if (existing?.state === state) return existing;
          const link = { state, acknowledged: new Set<string>(), resends: 0 };
          links.set(`${name} ${peer}`, link);
          return link;
        };
        if (message?.body.in_reply_to !== undefined)
          for (const item of getItems(message.body)) getLink(message.src).acknowledged.add(item);
        for (const { dest, body } of event?.sent ?? []) {
          const items = getItems(body);
          if (body.type !== type || items.length === 0) continue;
          const link = getLink(dest);
          link.resends = items.every((item) => link.acknowledged.has(item)) ? link.resends + 1 : 0;
          if (link.resends >= maxResends)
            return `${dest} has acknowledged everything that ${name} has, but ${name} has resent it ${link.resends} times since.`;
        }
        return undefined;
      };
    },
  };
}
