/** The advice for any service that the simulator can't start. */
export const runAdvice = "On Linux, you can run the real process instead, in any language: add --run 'COMMAND'.";
