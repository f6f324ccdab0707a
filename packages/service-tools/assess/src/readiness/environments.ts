/** Matches a path that suggests an environment other than production. */
export const otherEnvironment = /(?:^|[/._-])(?:dev|development|local|staging|stage|qa|preview|pre-?prod)[/._-]/i;
