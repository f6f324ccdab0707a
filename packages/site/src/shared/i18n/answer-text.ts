import { uiText } from "./ui-text.ts";

// Separate from `uiText` because no script needs these, and every chapter loads that module.
const english = {
  emergencies: "Emergencies",
  emergenciesBySymptom: "Emergencies by symptom",
  everyday: "Decisions and procedures",
  lessCommon: (count: number): string => `Less common (${count})`,
  search: "Describe the problem, or paste an error",
  related: "Related",
  lesson: "The lesson behind it",
  errors: "Errors that this explains",
  rehearsed: (tools: string): string => `Rehearsed with ${tools}`,
  partlyTested: (tools: string): string => `Parts tested with ${tools}`,
  untested: "No automated test",
  basis: "Basis",
  replace: "Replace with our own answer",
  changedBy: (company: string): string => `Changed by ${company}`,
};

const german: typeof english = {
  emergencies: "Notfälle",
  emergenciesBySymptom: "Notfälle nach Symptom",
  everyday: "Entscheidungen und Abläufe",
  lessCommon: (count) => `Seltener (${count})`,
  search: "Problem beschreiben oder Fehler einfügen",
  related: "Siehe auch",
  lesson: "Die Lektion dazu",
  errors: "Hier erklärte Fehlermeldungen",
  rehearsed: (tools) => `Geprobt mit ${tools}`,
  partlyTested: (tools) => `In Teilen getestet mit ${tools}`,
  untested: "Kein automatischer Test",
  basis: "Grundlage",
  replace: "Durch eigene Antwort ersetzen",
  changedBy: (company) => `Geändert von ${company}`,
};

export const answerText = uiText.tag === "de" ? german : english;
