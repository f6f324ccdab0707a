/** Whether the error is SQLITE_BUSY or one of its extended codes. */
export const isBusy = (error: unknown): boolean => ((error as { readonly errcode?: number }).errcode ?? 0) % 256 === 5;
