/**
 * The initial value for a sum of times. Negative zero makes V8 store the field as a double from the start. With 0, it
 * would discard and recompile the whole simulator when the sum first passes 2^31.
 */
export const emptySum = -0;
