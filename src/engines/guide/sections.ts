/** The outline of one file: its sections, how much each teaches, and how they nest. */
import { setImmediate } from "node:timers/promises";
import { teachingPartsOf } from "../text-analysis/statements.ts";
import { isExerciseSection } from "./exercises.ts";
import { type GuidePassage, isAsideTitle, nameOf } from "./headings.ts";
import { termKey } from "./usage.ts";

/** The passages directly below one heading. */
export interface Section<Passage = GuidePassage> {
  /** Empty if its heading names no subject. */
  readonly name: string;
  /** With the headings above it. */
  readonly heading: string;
  /** The name of each of those headings, from the top to its own. */
  readonly names: readonly string[];
  readonly place: string;
  readonly passages: readonly Passage[];
  /** What it teaches, as a `termKey`. */
  readonly words: string;
  /** The characters that it teaches. Examples, exercises and summaries count for nothing. */
  readonly size: number;
}

/** A heading with everything below it. */
export interface Branch<Passage = GuidePassage> {
  readonly name: string;
  readonly sections: readonly Section<Passage>[];
}

export const sizeOf = ({ sections }: Pick<Branch, "sections">): number =>
  sections.reduce((sum, { size }) => sum + size, 0);

/** The sections of one file in order. A sentence counts once, however many slides repeat it. */
export async function sectionsOf<Passage extends GuidePassage>(
  file: readonly Passage[],
): Promise<Section<Passage>[]> {
  const sections: Section<Passage>[] = [];
  for (const [heading, passages] of Map.groupBy(file, (passage) => passage.heading)) {
    const seen = new Set<string>();
    let [words, size] = ["", 0];
    for (const passage of passages) {
      await setImmediate();
      const texts = teachingPartsOf(passage).flatMap(({ kind, text }) =>
        kind === "figure" || seen.has(text) || !/\p{L}{3}/u.test(text) ? [] : text,
      );
      for (const text of texts) seen.add(text);
      words += ` ${termKey(texts.join(" "))}`;
      size += texts.join(" ").length;
    }
    const isAside = heading.split(" › ").some(isAsideTitle) || isExerciseSection(passages);
    const names = heading.split(" › ").map(nameOf);
    sections.push({
      name: names.at(-1) ?? "",
      names,
      heading,
      place: passages[0]?.place ?? "",
      passages,
      words,
      size: isAside ? 0 : size,
    });
  }
  return sections;
}

/** Groups sections by their heading at this depth, from 0. Text above those headings is a branch without a name. */
export function branchesOf<Passage>(sections: readonly Section<Passage>[], depth: number): Branch<Passage>[] {
  const groups = Map.groupBy(sections, ({ heading }) => heading.split(" › ")[depth] ?? "");
  return [...groups.values()].map((own) => ({
    name: own[0]?.names[depth] ?? "",
    sections: own,
  }));
}
