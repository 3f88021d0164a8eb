/**
 * The kinds of evidence by which a term is found, and how often each was right. A card only reaches students unreviewed if
 * its sign has proved reliable, and it passes `card-checks.ts`. Change a figure only by measuring again:
 * eval/sets/courses/README.md says how.
 */

/** How many could be kept unchanged, of those rated on 18 courses that the patterns weren't written for. Model-labelled. */
const cards = {
  /** "A **delta** is a fan of sediment that …", or "**Erosion** refers to …". */
  boldDefinition: { kept: 83, rated: 89 },
  /** A slide has "Definition 2 (Delta)". */
  namedBlock: { kept: 43, rated: 47 },
  /** An entry under the heading "Glossary". */
  glossary: { kept: 52, rated: 57 },
  /** A definition without bold, or one that may be a remark: "**Erosion** is a common problem". */
  otherDefinition: { kept: 19, rated: 25 },
  /** A slide's title, or a line on it that looks like a definition. */
  slide: { kept: 15, rated: 25 },
  /** "**Delta**, a fan of sediment, …" */
  apposition: { kept: 14, rated: 25 },
  /** "**Deltas** grow where …" */
  emphasis: { kept: 14, rated: 25 },
  /** "… is called a delta". */
  naming: { kept: 13, rated: 25 },
  /** "Delta: …", which is also how a label looks. */
  entry: { kept: 8, rated: 25 },
  /** An entry of a definition list in Markdown. None has been rated yet. */
  definitionList: { kept: 0, rated: 0 },
};

export type Sign = keyof typeof cards;

/**
 * A sign is reliable if this share of its rated cards could be kept. We aim for 90% of the cards that students get, so the checks
 * of each card must make up the difference.
 */
const keptShareMin = 0.85;

/** Whether students may get a card with this sign before an instructor has seen it. */
export function isReliable(sign: Sign): boolean {
  const { kept, rated } = cards[sign];
  return rated > 0 && kept >= keptShareMin * rated;
}
