/** A small drawing for each of the handbook's units, by unit ID. */
const drawings = new Map([
  [
    "failure",
    '<path class="loss-area" d="M26 9l4 26h40V9z"/><path class="faint dashed" d="M2 9h68"/><path d="M2 10l4-3 4 5 4-4 4 3 4-4 4 2 4 26h40"/>',
  ],
  [
    "load",
    '<path class="faint" d="M2 35h68"/><path class="faint dashed" d="M66 3v32"/><path d="M2 32c36-1 56-3 60-29"/><circle class="solid" cx="52.5" cy="22" r="2.2"/>',
  ],
  [
    "containment",
    '<rect x="2" y="10" width="19" height="21" rx="4"/><rect class="faint" x="26" y="10" width="19" height="21" rx="4"/><path class="loss" d="M31 16l9 9m0-9-9 9"/><rect x="50" y="10" width="19" height="21" rx="4"/>',
  ],
  [
    "on-call",
    '<path class="faint" d="M2 35h68"/><path class="loss-area" d="M31 15l4-11 5 4 4 7z"/><path class="faint dashed" d="M2 15h68"/><path d="M2 30l5-2 5 3 5-4 5 3 5-3 8-23 5 4 9 21 5-2 5 4 5-3 6 2"/>',
  ],
  [
    "change",
    '<path class="faint" d="M2 35h68"/><rect class="solid" x="4" y="31" width="11" height="4" rx="1"/><rect class="solid" x="21" y="25" width="11" height="10" rx="1"/><rect x="38" y="16" width="11" height="19" rx="1"/><rect class="faint dashed" x="55" y="4" width="11" height="31" rx="1"/>',
  ],
  [
    "consistency",
    '<path class="faint" d="M2 6h68M2 20h68M2 34h68"/><path d="M10 6l12 14h8l12 14M10 6l52 28"/><circle class="solid" cx="10" cy="6" r="2.6"/><circle class="hollow" cx="22" cy="20" r="2.6"/><circle class="hollow" cx="42" cy="34" r="2.6"/><circle class="hollow" cx="62" cy="34" r="2.6"/>',
  ],
  [
    "replication",
    '<path class="solid" d="M2 11c0-5 16-5 16 0v19c0 5-16 5-16 0z"/><path class="gap" d="M2 11c0 5 16 5 16 0"/><path class="hollow" d="M28 11c0-5 16-5 16 0v19c0 5-16 5-16 0z"/><path d="M28 11c0 5 16 5 16 0"/><path class="hollow" d="M54 11c0-5 16-5 16 0v19c0 5-16 5-16 0z"/><path d="M54 11c0 5 16 5 16 0"/><path class="faint" d="M18 22h10"/><path class="faint dashed" d="M45 22h9"/>',
  ],
  [
    "consensus",
    '<path class="faint" d="M36.0 6.0L51.2 17.1"/><path class="faint" d="M36.0 6.0L45.4 34.9"/><path class="faint" d="M36.0 6.0L26.6 34.9"/><path class="faint" d="M36.0 6.0L20.8 17.1"/><circle class="solid" cx="36.0" cy="6.0" r="4.2"/><circle class="hollow" cx="51.2" cy="17.1" r="4.2"/><circle class="hollow" cx="45.4" cy="34.9" r="4.2"/><circle class="hollow" cx="26.6" cy="34.9" r="4.2"/><circle class="hollow" cx="20.8" cy="17.1" r="4.2"/>',
  ],
  [
    "transactions",
    '<rect class="solid" x="2" y="9" width="11" height="15" rx="1.5"/><rect class="solid" x="16" y="9" width="11" height="15" rx="1.5"/><rect class="solid" x="30" y="9" width="11" height="15" rx="1.5"/><rect class="hollow" x="44" y="9" width="11" height="15" rx="1.5"/><rect class="faint dashed" x="58" y="9" width="11" height="15" rx="1.5"/><path d="M35.5 37v-8m-3 3 3-3 3 3"/>',
  ],
  [
    "security",
    '<rect x="4" y="17" width="22" height="18" rx="3"/><path d="M9 17v-5a6 6 0 0 1 12 0v5M15 24v4"/><path class="faint" d="M27 26h14M41 8v26M41 8h14M41 21h14M41 34h14"/><rect class="solid" x="55" y="4.5" width="13" height="7" rx="2"/><rect class="solid" x="55" y="17.5" width="13" height="7" rx="2"/><rect class="hollow" x="55" y="30.5" width="13" height="7" rx="2"/>',
  ],
  [
    "data-and-models",
    '<path d="M3 9l3 23c0 4 18 4 18 0l3-23M3 9c0-5 24-5 24 0s-24 5-24 0"/><path class="faint" d="M30 20h11l13-13 13 13-13 13-13-13h26"/><circle class="solid" cx="41" cy="20" r="3"/><circle class="hollow" cx="54" cy="7" r="3"/><circle class="hollow" cx="54" cy="20" r="3"/><circle class="hollow" cx="54" cy="33" r="3"/><circle class="solid" cx="67" cy="20" r="3"/>',
  ],
  [
    "production",
    '<rect class="faint" x="2" y="7" width="27" height="27" rx="5"/><path class="loss" d="M11 16l9 9m0-9-9 9"/><rect x="43" y="7" width="27" height="27" rx="5"/><path d="M50 21l5 5 8-10M32 20.500h8m-3-3 3 3-3 3"/>',
  ],
]);

/** For an edition's own units. */
const openBook = '<path class="hollow" d="M36 9C31 5 24 4 16 4v28c8 0 15 1 20 5 5-4 12-5 20-5V4c-8 0-15 1-20 5v28"/>';

export const drawUnitGlyph = (unit: string): string =>
  `<svg class="unit-glyph" viewBox="0 0 72 40" width="72" height="40" aria-hidden="true">${drawings.get(unit) ?? openBook}</svg>`;
