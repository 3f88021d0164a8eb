/**
 * Turns the classes of one course and term into the sections of one course. The roster has no record for that course,
 * nor a single one for someone in two of its classes, so their external ids are made from the roster's.
 */
import { batchesOf } from "#base/batches.ts";
import { cleanLine } from "#base/folding.ts";
import { foldKey, sectionNameLengthMax, sectionsText } from "#slices/courses/api.ts";
import type { FileRecord, FileRecords } from "./read-records.ts";

type ClassCells = Readonly<
  Record<"sourcedId" | "title" | "classCode" | "courseSourcedId" | "termSourcedIds", string>
>;

const recordsAtOnce = 250;

const combinedId = ({ courseSourcedId, termSourcedIds }: ClassCells) =>
  `${courseSourcedId}/${termSourcedIds
    .split(",")
    .map((id) => id.trim())
    .sort()
    .join()}`;

export class CombinedClasses {
  /** The external ids of the courses that Lyceum has. */
  readonly knownIds = new Set<string>();
  /** By the class's id. */
  readonly sections = new Map<
    string,
    { readonly course: string; readonly name: string; readonly isFirst: boolean }
  >();
  readonly #combinesNew: boolean;

  constructor(combinesNew: boolean) {
    this.#combinesNew = combinesNew;
  }

  /** Courses hold people's work, so what is combined stays combined, and a class that is a course stays one. */
  choose(classes: readonly ClassCells[]): void {
    const free = classes.filter((each) => each.courseSourcedId !== "" && !this.knownIds.has(each.sourcedId));
    for (const [course, own] of Map.groupBy(free, combinedId)) {
      if (!this.knownIds.has(course) && !(this.#combinesNew && own.length > 1)) continue;
      const column = (["title", "classCode"] as const).find(
        (key) =>
          new Set(own.map((each) => foldKey(sectionName(each[key]))).filter(Boolean)).size === own.length,
      );
      for (const [at, each] of own.entries())
        this.sections.set(each.sourcedId, {
          course,
          name: sectionName(each[column ?? "sourcedId"]),
          isFirst: at === 0,
        });
    }
  }

  /** The enrollments, with one for each person in a combined course. Those come last. */
  async *enrollments(
    { chunks, isBulk }: FileRecords,
    endedIfDropped: (record: FileRecord) => FileRecord,
  ): AsyncGenerator<FileRecord[]> {
    const combined = new Map<string, { record: FileRecord; names: string[] }>();
    for await (const chunk of chunks)
      yield chunk.flatMap((given) => {
        const section = this.sections.get(given.parents?.course ?? "");
        if (section === undefined || given.parents === undefined) return given;
        if (!isBulk)
          return {
            ...given,
            fields: null,
            problem: "This class is a section, which only a bulk file can change.",
          };
        const parents = { ...given.parents, course: section.course };
        const record = endedIfDropped({
          ...given,
          parents,
          externalId: `${parents.course}/${parents.person}`,
        });
        if (record.problem === null && record.fields?.status !== "active") return [];
        const earlier = combined.get(record.externalId);
        combined.set(record.externalId, {
          // If any of the person's rows is invalid, the combined record is too, so that a mistake removes no one from a section.
          record: record.problem === null ? (earlier?.record ?? record) : record,
          names: [...(earlier?.names ?? []), section.name],
        });
        return [];
      });
    for (const batch of batchesOf([...combined.values()], recordsAtOnce))
      yield batch.map(({ record, names }) => ({
        ...record,
        fields: record.fields && { ...record.fields, sections: sectionsText(names) },
      }));
  }
}

const sectionName = (text: string) =>
  cleanLine(text.replaceAll(/[;\p{Cc}]/gu, " ").slice(0, sectionNameLengthMax));
