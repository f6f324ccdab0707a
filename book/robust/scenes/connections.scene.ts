import type { ClaimScene, TimelinePicture } from "@fieldbook/lab/internal";

export const shutdownScene: ClaimScene<TimelinePicture> = {
  title: "A server shuts down during a deployment",
  setup:
    "The deployment sends SIGTERM to a server and removes it from the load balancer, which takes {lag} s to notice.",
  result: "This server refuses #refused requests, and all 20 servers together refuse {failed:0}",
  sliders: [
    { parameter: "lag", label: "Load balancer's lag", from: 0, to: 3, step: 1 },
    { parameter: "delay", label: "Keep serving for", from: 0, to: 5, step: 1 },
  ],
  description: "A load balancer sends requests to one of 20 servers, which is told to shut down.",
  picture: {
    kind: "timeline",
    axis: 236,
    lanes: [
      { id: "balancer", label: "Load balancer", y: 66, shape: "values" },
      { id: "server", label: "Server", y: 176, shape: "values" },
      { id: "signal", y: 214 },
    ],
    shades: { gap: "Closed, but the balancer doesn’t know yet|Balancer doesn’t know yet" },
    tally: [
      { of: "accepted", label: "Accepted" },
      { of: "refused", label: "Refused by this server" },
    ],
  },
  clock: { unit: "s", zero: 3 },
  from: 1.8,
  until: 8.5,
  captions: {
    start: "Each line is a request. This server gets 50 per second.",
    sigterm: "**SIGTERM: the server closes its port.** It finishes the requests it has, but new ones keep coming.",
    removed: "**After {lag} s, the load balancer stops sending.** The same thing happens on all 20 servers.",
  },
  liveCaptions: {
    start: "Each line is a request. This server gets 50 per second.",
    sigterm: "**The server gets SIGTERM.**",
    removed: "**The load balancer stops sending.**",
  },
  explanations: [
    {
      when: { lag: 0 },
      title: "The traffic stops as soon as SIGTERM arrives.",
      text: "With no lag, there’s nothing to wait for. Real load balancers take time to notice.",
    },
    {
      when: { failed: 0 },
      title: "The port stays open until the traffic stops.",
      text: "The server keeps serving for {delay} s, which covers the load balancer’s {lag} s lag.",
    },
    {
      title: "The port closes before the traffic stops.",
      text: "The server closes after {delay} s, and the load balancer keeps sending for {lag} s. Each second of that gap fails about 50 requests per server.",
    },
  ],
  goal: {
    text: "Raise the load balancer’s lag to 3 s. Then find the shortest time to keep serving that fails no requests.",
    parameter: "delay",
    given: { lag: 3 },
    when: { failed: 0 },
    limit: 3,
    done: "The delay has to cover the lag, however short the requests are. A real lag varies, so leave a margin.",
  },
  watch: {
    parameters: { lag: 0 },
    seconds: 8,
    title: "Stop the traffic, then close the port.",
    text: "A deployment sends SIGTERM to a server and removes it from the load balancer. If both take effect at once, nothing fails.",
    captions: { sigterm: "", removed: "**The traffic stops as the port closes.** Requests in flight finish." },
  },
  why: {
    label: "Close immediately",
    title: "The port closes before the traffic stops.",
    text: "For {lag} s, the load balancer keeps sending requests to a closed port.",
  },
  fixes: [
    {
      side: "control",
      label: "Keep serving for 5 s",
      title: "The server outlasts the load balancer’s lag.",
      text: "After SIGTERM, it keeps accepting requests for {delay} s. By the time it closes the port, nothing is arriving.",
      price: "Each server takes {delay} s longer to replace, and the delay has to exceed the longest lag.",
      captions: {
        sigterm: "**SIGTERM: the server keeps its port open.**",
        removed: "**The load balancer stops sending,** and the port can close safely.",
      },
    },
  ],
};
