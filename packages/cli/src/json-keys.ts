import type { SourceLocation } from "@fieldbook/content";

/** Prepares a finding or an override for `--json`, whose key for a file and line is `place`. */
export const withPlaceKey = ({ location, ...rest }: { readonly location: SourceLocation }): object => ({
  ...rest,
  place: location,
});
