/** How much of the course a strong model gets: all of it, or else the outline and the materials that matter now. */

import { withoutInjections } from "#engines/language-models/untrusted.ts";
import { readPlace } from "#shared/place-address.ts";
import { materialSubject } from "#slices/materials/api.ts";
import type { Passage } from "#slices/search/api.ts";
import { labeled } from "../explanation/request.ts";
import type { Tools } from "../pipeline/tools.ts";
import { wholeMaterial } from "../quotation/follow-up.ts";
import { type Desk, numberOf, sizeOf } from "./desk.ts";

/** The course as this student may read it. */
export interface Course {
  /** The same bytes for everyone who may read the same, so that providers cache it. */
  readonly shared: string;
  readonly isWhole: boolean;
  /** If it isn't whole: the materials for this conversation. */
  readonly chosen: string;
  readonly problems: readonly Passage[];
}

interface Wanted {
  readonly courseTitle: string;
  /** In bytes. */
  readonly room: number;
  /** The ids of the materials that matter most come first. */
  readonly relevant: readonly (string | undefined)[];
}

/** Each other choice of materials has to be paid in full again. */
const chosenMax = 3;
const outlineShareMax = 0.25;

/** Puts the materials that fit on the desk. */
export async function readCourse(
  desk: Desk,
  tools: Tools,
  { courseTitle, room, relevant }: Wanted,
): Promise<Course> {
  const problems = (await tools.problems?.()) ?? [];
  const sheets = [...Map.groupBy(problems, ({ title }) => title)];
  const lines = [
    courseTitle,
    ...desk.materials.map(
      ({ title, within }, at) => `M${at + 1}: ${[...within.toReversed(), title].join(" › ")}`,
    ),
    ...sheets.map(
      ([title, all]) => `Practice problems in ${title}: ${all.map(({ heading }) => heading).join(", ")}`,
    ),
  ];
  const outline = withoutInjections(
    lines
      .join("\n")
      .slice(0, outlineShareMax * room)
      .toWellFormed(),
  );
  const ids = desk.materials.map(({ materialId }) => materialId);
  // The outline only has titles, so any version of a material will do.
  tools.noteSources?.([
    ...ids.map((sourceId) => ({ kind: materialSubject.kind, sourceId, version: "" })),
    ...sheets.flatMap(([, all]) => all.slice(0, 1)),
  ]);

  const textOf = (materials: readonly Passage[][]) =>
    materials.map((each) => desk.material(each)).join("\n\n");
  const all: Passage[][] = [];
  let left = room - outline.length;
  for (const id of ids) {
    const passages = await textPassages(id, tools);
    left -= sizeOf(passages);
    if (left < 0) break;
    all.push(passages);
  }
  if (left >= 0)
    return { shared: labeled({ outline, sources: textOf(all) }), isWhole: true, chosen: "", problems };

  const chosen = new Map<string, Passage[]>();
  left = room - outline.length;
  for (const id of new Set(relevant.flatMap((each) => ids.filter((own) => own === each)))) {
    const passages = chosen.size < chosenMax ? await textPassages(id, tools) : [];
    if (passages.length === 0 || sizeOf(passages) > left) continue;
    left -= sizeOf(passages);
    chosen.set(id, passages);
  }
  const sources = textOf(ids.map((id) => chosen.get(id)).filter((each) => each !== undefined));
  return { shared: labeled({ outline }), isWhole: false, chosen: labeled({ sources }), problems };
}

/** The passages of a material that can be cited. */
export async function textPassages(materialId: string | undefined, tools: Tools): Promise<Passage[]> {
  const all = materialId === undefined ? [] : await wholeMaterial(materialId, tools);
  return all.filter(({ text }) => text.trim() !== "");
}

/**
 * The passages that stand for a place, among `all` of a material.
 * One of a recording or of code runs on from the second or line at which it starts. A page of a PDF
 * has none if it's only a picture, or a step in building up a slide. The next page with text then stands for it, or else
 * the last one.
 */
export function passagesFor(page: number, all: readonly Passage[]): Passage[] {
  const kind = readPlace(all[0]?.place ?? "")?.kind;
  const numbers = all.map(numberOf);
  let start: number | undefined = page;
  if (kind === "time" || kind === "line") start = numbers.findLast((number) => number <= page);
  if (kind === "page") start = numbers.find((number) => number >= page) ?? numbers.at(-1);
  return all.filter((passage) => numberOf(passage) === start);
}
