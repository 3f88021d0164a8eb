/** Sections by name, as files have them: "Lab 1; Lecture A". */
import { cleanLine } from "#base/folding.ts";
import type { Database } from "#engines/store/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { foldKey } from "../course/keys.ts";
import type { Writing } from "../groups/group-members.ts";
import { sectionsMax } from "./section-schema.ts";
import { sectionIdsByPerson, sectionsOf } from "./sections-of-people.ts";

/** The names in a cell. */
export const sectionNamesIn = (text: string) =>
  text
    .split(";")
    .map((name) => cleanLine(name))
    .filter((name) => name !== "");

/** The names for a cell, always in the same order, so that cells can be compared. */
export function sectionsText(names: readonly string[]): string {
  const byKey = new Map(names.map((name) => [foldKey(name), name]));
  return [...byKey.keys()]
    .sort()
    .map((key) => byKey.get(key))
    .join("; ");
}

/** The cell of each person who is in a section. Null if the course has no sections. */
export async function sectionTexts(
  database: Database,
  courseId: string,
  personIds?: readonly string[],
): Promise<ReadonlyMap<string, string> | null> {
  const names = new Map(
    (await sectionsOf(database, courseId)).map(({ sectionId, name }) => [sectionId, name]),
  );
  if (names.size === 0) return null;
  const byPerson = await sectionIdsByPerson(database, [courseId], personIds);
  return new Map(
    [...byPerson].map(([personId, ids]) => [
      personId,
      sectionsText(ids.flatMap((id) => names.get(id) ?? [])),
    ]),
  );
}

/** The ids of the sections with these names. Adds the missing ones, or refuses with `too_many_sections` and adds none. */
export async function ensureSections(
  { tx, newId }: Writing,
  courseId: string,
  names: readonly string[],
): Promise<string[]> {
  const known = new Map(
    (await sectionsOf(tx, courseId)).map(({ sectionId, name }) => [foldKey(name), sectionId]),
  );
  const rows = [...new Map(names.map((name) => [foldKey(name), name]))].map(([name_key, name]) => ({
    id: known.get(name_key) ?? newId(),
    course_id: courseId,
    name,
    name_key,
  }));
  const added = rows.filter(({ name_key }) => !known.has(name_key));
  if (known.size + added.length > sectionsMax)
    throw new Refusal("too_many_sections", `A course can have at most ${sectionsMax} sections.`);
  if (added.length > 0) await tx.insertInto("sections").values(added).execute();
  return rows.map(({ id }) => id);
}

/** Refuses if another section of the course has this name. */
export async function requireFreeName(
  database: Database,
  courseId: string,
  name: string,
  ownId?: string,
): Promise<void> {
  const other = (await sectionsOf(database, courseId)).find((each) => foldKey(each.name) === foldKey(name));
  if (other !== undefined && other.sectionId !== ownId)
    throw invalidField("name", "Another section already has this name.");
}
