/** Divides passages along their headings, about as finely as a deck of some length needs. */
import { setImmediate } from "node:timers/promises";
import { spread } from "#engines/prose/focus.ts";
import { teachingPartsOf } from "#engines/prose/statements.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { examplesIn } from "./extracts.ts";
import { keyPoints } from "./key-points.ts";
import { passagesPerSlideMax } from "./writer.ts";

export interface Section {
  readonly title: string;
  readonly passages: readonly IndexedPassage[];
}

const depthMax = 4;
/** The deck has its own objectives and summary. */
const announcement = /\bwhat this \w+ is about$|(?:^|: |› )(?:chapter )?summary$/i;

/** At most three times `count` sections, in reading order. */
export async function sectionsOf(passages: readonly IndexedPassage[], count: number): Promise<Section[]> {
  const teaching: IndexedPassage[] = [];
  for (const passage of passages) {
    await setImmediate();
    if (teachingPartsOf(passage).length > 0 && !announcement.test(passage.heading)) teaching.push(passage);
  }
  const atDepth = (depth: number) => {
    const pathOf = ({ title, heading }: IndexedPassage) => (heading || title).split(" › ").slice(0, depth);
    const groups = Map.groupBy(teaching, (each) => [each.sourceId, ...pathOf(each)].join("\n"));
    return [...groups].map(([path, own]) => ({
      title: path.slice(path.lastIndexOf("\n") + 1),
      passages: own,
    }));
  };
  let sections: Section[] = atDepth(1);
  // Some sections will have too little to say.
  for (let depth = 2; depth <= depthMax && sections.length < 1.5 * count; depth++) sections = atDepth(depth);
  sections = withTheirExamples(sections);
  // Without enough headings, long sections are divided.
  const size = Math.max(2, Math.ceil(teaching.length / count));
  if (sections.length < count / 2)
    sections = sections.flatMap(({ title, passages: own }) =>
      [...Map.groupBy(own, (_, at) => Math.floor(at / size))].map(([at, part]) => ({
        title: at === 0 ? title : `${title} (${at + 1})`,
        passages: part,
      })),
    );
  // "Loops: While loop" in a deck that is all about loops.
  const [chapter = ""] = /^[^:]+: /.exec(sections[0]?.title ?? "") ?? [];
  const prefix = teaching.every(({ heading }) => heading.startsWith(chapter)) ? chapter : "";
  return spread(sections, 3 * count).map(({ title, passages: own }) => ({
    title: title.replace(prefix, ""),
    passages: spread(own, passagesPerSlideMax),
  }));
}

/** Books often give an example its own heading. It joins the section before it, unless that has code already. */
function withTheirExamples(sections: readonly Section[]): Section[] {
  const hasCode = ({ passages }: Section) => examplesIn(passages)[0]?.kind === "code";
  const joined: Section[] = [];
  for (const section of sections) {
    const last = joined.at(-1);
    const isExampleOf = ({ passages: [first] }: Section) => {
      const [own] = section.passages;
      if (own?.sourceId !== first?.sourceId || section.passages.length > 3 || !hasCode(section)) return false;
      const isBelow = own?.heading.startsWith(`${first?.heading} › `);
      return keyPoints(section.passages, section.title).length <= Number(isBelow);
    };
    if (last !== undefined && isExampleOf(last) && !hasCode(last))
      joined[joined.length - 1] = { ...last, passages: [...last.passages, ...section.passages] };
    else joined.push(section);
  }
  return joined;
}
