import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const holidayScene: ClaimScene<TimelinePicture> = {
  title: "Devices come back from a long break",
  setup:
    "Each device renews its certificate two-thirds of the way through its lifetime, and needs a valid one to do it.",
  result: "{lockedOut:0} of 1,000 devices are locked out",
  sliders: [
    { parameter: "off", label: "Turned off for", from: 0, to: 70, step: 7 },
    { parameter: "life", label: "Certificates last", from: 30, to: 150, step: 1 },
  ],
  description: "Eight of 1,000 devices, each with a certificate of a different age, are turned off and on again.",
  picture: {
    kind: "timeline",
    axis: 270,
    lanes: Array.from({ length: 8 }, (_, index) => ({
      id: `device-${index}`,
      y: 54 + 27 * index,
      height: 20,
      ...(index === 0 && { label: "Devices" }),
    })),
    shades: { off: "Off for {off} days: no renewals|Off for {off} days" },
    tally: [{ of: "locked", label: "Locked out, of 1,000 devices" }],
  },
  clock: { unit: "days" },
  from: -32,
  until: 75,
  captions: {
    start: "Each bar starts at a device’s last renewal. Certificates last {life} days.",
    off: "**Everything is turned off.** Most certificates are already partly used up.",
    expiry: "**Certificates start to expire,** and a device that’s off can’t renew.",
    on: "**The devices come back.** Getting a new certificate takes a valid one.",
  },
  liveCaptions: {
    start: "Each bar starts at a device’s last renewal.",
    off: "**Everything is turned off** for {off} days.",
    expiry: "**A certificate expires,** and a device that’s off can’t renew.",
    on: "**The devices come back.**",
  },
  explanations: [
    {
      when: { off: 0 },
      title: "With no break, every device renews on time.",
      text: "Renewal works as long as devices stay on, so ordinary tests never find the problem.",
    },
    {
      when: { factory: true, lockedOut: 0 },
      title: "Every device gets back in.",
      text: "Each one still has a valid certificate, or a factory identity that can request one.",
    },
    {
      when: { factory: true },
      title: "Only devices with two expired identities are locked out.",
      text: "The factory identity rescues the rest. But it lasts ten years, and on the oldest devices it ran out during the break too.",
    },
    {
      when: { lockedOut: 0 },
      title: "Every certificate outlasts the break.",
      text: "A device always has at least a third of its {life} days left, and {off} days off doesn’t use that up.",
    },
    {
      when: { lockedOut: 1_000 },
      title: "Every device is locked out.",
      text: "Even a brand-new {life}-day certificate doesn’t outlast {off} days off, and renewing takes a valid one.",
    },
    {
      title: "The devices that were closest to renewal are locked out.",
      text: "A device can have as little as a third of its {life} days left. To be safe, certificates have to last three times as long as the break.",
    },
  ],
  watch: {
    parameters: { off: 9 },
    picture: { shades: { off: "Off for {off} days" } },
    title: "Renew early, with the current certificate.",
    text: "Devices renew two-thirds of the way through, so each has at least 15 days left. After {off} days off, they all reconnect.",
  },
  why: {
    label: "One certificate",
    title: "What counts is the time left, not the lifetime.",
    text: "A certificate lasts {life} days, but only one renewed in the last few days outlasts a {off}-day break. The rest expire and can’t be renewed.",
  },
  fixes: [
    {
      side: "control",
      label: "A second identity",
      title: "An expired device has another way in.",
      text: "A factory-installed identity lasts ten years and can only request a certificate.",
      price:
        "It’s a long-lived secret to protect and revoke, and it expires too. For {lockedOut:0 device|devices}, it ran out during the break.",
      captions: { on: "**The devices come back** and use their factory identity to get a certificate." },
    },
    {
      parameters: { life: 126 },
      label: "126-day certificates",
      title: "The last third covers the whole break.",
      text: "Every device has at least {off} days left when it’s turned off.",
      price: "A stolen certificate works for longer, and a longer break locks devices out again.",
    },
  ],
};

export const revocationScene: ClaimScene<TimelinePicture> = {
  title: "Dana is removed, but one server doesn’t hear",
  setup: "Dana and five other users each send one refund per second to each of two Payments servers.",
  result: "Dana gets {late:0 refund|refunds} after her removal",
  sliders: [
    { parameter: "cut", label: "Server B is cut off for", from: 0, to: 60, step: 5 },
    { parameter: "maxAge", label: "A copy expires after", from: 5, to: 60, step: 5, onlyIf: { check: "expiring" } },
  ],
  description: "Bars show whether each of two servers approves refunds, before and after Dana’s permission is revoked.",
  picture: {
    kind: "timeline",
    axis: 290,
    lanes: [
      { id: "permissions", label: "Permissions", y: 62, shape: "values" },
      { id: "dana-a", label: "Dana at A", y: 128 },
      { id: "dana-b", label: "Dana at B", y: 188 },
      { id: "others-b", label: "Others at B", y: 248 },
    ],
    shades: { cut: "Server B can’t reach Permissions|B is cut off" },
    tally: [
      { of: "late", label: "Dana’s late refunds" },
      { of: "failed", label: "Others’ failed refunds" },
    ],
  },
  clock: { unit: "s", zero: 10 },
  from: 0,
  until: 80,
  captions: {
    start: "Each server refreshes its copy of the permissions every second.",
    removed: "**Dana is removed.** Server A hears within a second, but B keeps using its old copy.",
  },
  liveCaptions: { removed: "**Dana is removed.**" },
  explanations: [
    {
      when: { check: "primary", failed: 0 },
      title: "Dana is stopped at once, and nobody else notices.",
      text: "Both servers can reach Permissions, so every check gets the current answer.",
    },
    {
      when: { check: "primary" },
      title: "Dana is stopped at once, and so is everyone else at B.",
      text: "For {cut} s, server B can’t check anyone’s permission, so it fails closed.",
    },
    {
      when: { cut: 0 },
      title: "Dana’s access ends at the next refresh.",
      text: "Even on a healthy network, each server’s copy can be a second old.",
    },
    {
      when: { check: "copy" },
      title: "Server B says yes for as long as it’s cut off.",
      text: "Its copy lists Dana for all {cut} s. Nothing limits that time, and no request fails to warn you.",
    },
    {
      when: { failed: 0 },
      title: "The link is back before anyone is turned away.",
      text: "Server B may trust its copy for {maxAge} s, which covers the whole outage. That keeps everyone working, including Dana.",
    },
    {
      title: "The copy expires, and server B stops approving refunds.",
      text: "Dana keeps her access for {maxAge} s, and then everyone at B loses theirs until the link is back. The expiry trades one loss for the other.",
    },
  ],
  watch: {
    parameters: { cut: 0 },
    title: "On a healthy network, it takes a second at most.",
    text: "Each server learns of the removal at its next refresh.",
    captions: { removed: "**Dana is removed,** and both servers hear at their next refresh." },
  },
  why: {
    label: "Use the copy",
    title: "Server B says yes for as long as it’s cut off.",
    text: "Its copy still lists Dana. No request fails, so the dashboards look normal.",
  },
  fixes: [
    {
      side: "control",
      label: "Ask every time",
      title: "Dana is stopped at once, and so is everyone else at B.",
      text: "Server B can’t get a response from Permissions, so it approves nothing.",
      price:
        "{failed:0 refund from another user fails|refunds from other users fail}, and every check takes a round trip.",
      captions: {
        start: "Each server asks Permissions about every refund.",
        removed: "**Dana is removed.** Server A denies her refunds, and B can’t check anyone’s.",
      },
    },
    {
      parameters: { check: "expiring" },
      label: "The copy expires",
      title: "Server B trusts its copy for {maxAge} s, and then stops.",
      text: "However long the link is down, Dana’s access ends within {maxAge} s.",
      price:
        "Dana can keep her access for up to {maxAge} s, and {failed:0 refund from another user fails|refunds from other users fail}.",
    },
  ],
};
