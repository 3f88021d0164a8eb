/** Decides what an export says about whom. */
import { createHmac } from "node:crypto";
import { dayMs } from "#base/time-units.ts";
import { groupSizeMin } from "../schema.ts";
import type { Example } from "../trainable-model.ts";
import { eachExample } from "../training/examples.ts";

export interface ExportedRow {
  readonly student: string;
  readonly course: string;
  /** Null if the example has none, or too few students share it. */
  readonly key: string | null;
  /** The Monday of its week, in milliseconds UTC. An exact time could be matched with other records. */
  readonly week: number;
  /** From 1 for each student, in the order of time. */
  readonly sequence: number;
  readonly features: readonly number[];
  readonly outcome: number;
}

/** Leaves out courses with fewer than `groupSizeMin` students among the examples. */
export async function withoutSmallCourses(examples: readonly Example[]): Promise<Example[]> {
  const largeCourses = await largeGroups(examples, ({ courseId }) => courseId);
  return examples.filter(({ courseId }) => largeCourses.has(courseId));
}

/**
 * Replaces all ids with pseudonyms made with `secret`. The rows are sorted by pseudonym, because the order of ids shows
 * who joined first.
 */
export async function pseudonymize(kept: readonly Example[], secret: Uint8Array): Promise<ExportedRow[]> {
  const pseudonyms = new Map<string, string>();
  function pseudonym(id: string): string {
    const known = pseudonyms.get(id) ?? createHmac("sha256", secret).update(id).digest("hex").slice(0, 16);
    pseudonyms.set(id, known);
    return known;
  }
  const largeKeys = await largeGroups(kept, ({ key = "" }) => key);
  const byStudent = Map.groupBy(kept, ({ personId }) => pseudonym(personId));
  const sorted = [...byStudent.keys()]
    .sort()
    .flatMap((student) => byStudent.get(student)?.sort((a, b) => a.at - b.at) ?? []);
  const rows: ExportedRow[] = [];
  await eachExample(sorted, ({ personId, courseId, key, at, features, outcome }) => {
    const student = pseudonym(personId);
    const previous = rows.at(-1);
    rows.push({
      student,
      course: pseudonym(courseId),
      key: key !== undefined && largeKeys.has(key) ? pseudonym(key) : null,
      week: mondayBefore(at),
      sequence: previous?.student === student ? previous.sequence + 1 : 1,
      features,
      outcome,
    });
  });
  return rows;
}

async function largeGroups(examples: readonly Example[], groupOf: (example: Example) => string) {
  const members = new Map<string, Set<string>>();
  await eachExample(examples, (example) => {
    const group = groupOf(example);
    members.set(group, (members.get(group) ?? new Set<string>()).add(example.personId));
  });
  return new Set(
    [...members].filter(([, students]) => students.size >= groupSizeMin).map(([group]) => group),
  );
}

function mondayBefore(at: number): number {
  const day = Math.floor(at / dayMs);
  // The first day of 1970 was a Thursday.
  return (day - ((day + 3) % 7)) * dayMs;
}
