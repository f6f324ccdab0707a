/** The course's one lab that runs on the reader's machine. The others are simulated protocols. */
export const probeLab = {
  kind: "lab",
  id: "three-bugs",
  title: "Find three bugs in a service",
  url: "/lab/three-bugs/",
  minutes: 20,
} as const;
