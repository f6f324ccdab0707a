/** Help text that points to the comparison of the tools. */
export const whichTool = `To choose between probe, faults, and the other tools, run "fieldbook docs reference/which-tool".`;
