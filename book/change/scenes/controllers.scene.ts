import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const staleCacheScene: ClaimScene<TimelinePicture> = {
  title: "A controller with a stale cache",
  setup: "Once a second, the controller counts the servers in its cache and creates the missing ones.",
  result: "{created:0} servers created, {wanted} wanted",
  sliders: [{ parameter: "lag", label: "Cache lag", from: 1, to: 5, step: 1 }],
  description: "Once a second, a controller counts the servers in its cache and creates the missing ones.",
  picture: {
    kind: "timeline",
    axis: 272,
    lanes: [
      { id: "cache", label: "Cached count", y: 66, shape: "values" },
      { id: "controller", label: "Controller", y: 152, height: 8 },
      { id: "servers", label: "Real count", y: 240, shape: "values" },
    ],
    shades: {
      stale:
        "The cache is {lag} s behind, so each pass sees 0 and adds {wanted}|Cache is {lag} s behind: sees 0, adds {wanted}",
    },
    tally: [
      { of: "desired", label: "Servers wanted" },
      { of: "servers", label: "Servers created" },
    ],
  },
  clock: { unit: "s" },
  from: -0.8,
  until: 5.9,
  captions: {
    start: "You ask for {wanted} servers. There are none yet.",
    repeat: "**The servers exist, but the cache still says 0,** so the controller creates {wanted} more.",
    "caught-up": "**The first servers reach the cache,** and the controller stops creating.",
  },
  liveCaptions: {
    start: "You ask for {wanted} servers. There are none yet.",
    repeat: "**The cache still says 0,** so the controller asks again.",
    "caught-up": "**The first servers reach the cache.**",
  },
  explanations: [
    {
      when: { lag: 1 },
      title: "The cache catches up before the next pass.",
      text: "The controller sees its own writes in time, so it only asks once. A test with a fast cache would never find a duplicate.",
    },
    {
      when: { created: [0, "wanted"] },
      title: "The API rejects the duplicates.",
      text: "The controller asks {lag} times, but always for the same {wanted} names, so the lag no longer matters.",
    },
    {
      title: "Every pass on a stale cache creates {wanted} more servers.",
      text: "The cache says 0 for {lag} passes, and each pass makes up new names.",
    },
  ],
  watch: {
    parameters: { lag: 1 },
    seconds: 8,
    title: "Count the servers, and create what’s missing.",
    text: "The controller reads from a cache. Here the cache catches up before the next pass, so it creates {created:0} servers and stops.",
  },
  why: {
    label: "Generated names",
    title: "The controller can’t see its own writes yet.",
    text: "For {lag} passes, the cache says 0, and each pass creates {wanted} servers with new names.",
  },
  fixes: [
    {
      side: "control",
      picture: { shades: { stale: "The cache is still {lag} s behind" } },
      label: "Stable names",
      title: "The API rejects the duplicates.",
      text: "The cache is just as stale, but each pass asks for the same {wanted} names.",
      price: "Names must follow from the spec, and the controller has to treat “already exists” as success.",
      captions: { repeat: "**The controller asks again,** and the API says that those names exist." },
    },
  ],
};
