/** The stored mastery of a class. It follows the evidence within a second, and can be recomputed at any time. */

import { present } from "#base/assert.ts";
import { minuteMs } from "#base/time-units.ts";
import { zonedAt, zoneIdOf } from "#base/time-zone.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { studentIdsOf } from "#slices/courses/api.ts";
import { courseSkills, type Skill } from "../map/skills.ts";
import { isRight } from "../model/counters.ts";
import type { DayOfActivity, StoredSkill } from "../stored-values.ts";
import type { SkillsTables } from "../tables.ts";
import type { SourcedEvidence } from "./evidence.ts";
import type { SkillMastery } from "./fold.ts";

export interface ClassMastery {
  /** In the order of the outline, with those of drafts. */
  readonly skills: readonly Skill[];
  /** Every active student, with the skills in which they have evidence. For the others, use `notStarted`. */
  readonly students: ReadonlyMap<string, ReadonlyMap<string, SkillMastery>>;
}

/**
 * Each student's mastery, for people who teach the course. A class of 1,000 takes about 50 ms, so call it in a heavy read
 * or a job.
 */
export async function classMastery(
  database: Database,
  courseId: string,
  among?: ReadonlySet<string>,
): Promise<ClassMastery> {
  const students = new Map<string, Map<string, SkillMastery>>();
  for (const [studentId, row] of await storedColumn(database, courseId, "skills")) {
    if (among?.has(studentId) === false) continue;
    const stored = Object.entries(row?.skills ?? {});
    students.set(studentId, new Map(stored.map(([skillId, skill]) => [skillId, unpacked(skill)])));
  }
  return { skills: await courseSkills(database, courseId), students };
}

/** The days on which each active student did something, oldest first. Results that aren't released are left out. */
export async function classActivity(
  database: Database,
  courseId: string,
): Promise<Map<string, DayOfActivity[]>> {
  const stored = await storedColumn(database, courseId, "days");
  return new Map([...stored].map(([studentId, row]) => [studentId, row?.days ?? []]));
}

async function storedColumn(database: Database, courseId: string, column: "skills" | "days") {
  const rows = await tablesOf<SkillsTables>(database)
    .selectFrom("student_mastery")
    .select(["person_id", column])
    .where("course_id", "=", courseId)
    .execute();
  const stored = new Map(rows.map((row) => [row.person_id, row]));
  return new Map([...(await studentIdsOf(database, courseId))].map((id) => [id, stored.get(id)]));
}

function unpacked([
  level,
  chance,
  answers,
  right,
  rightInARow,
  lastAt,
  masteredAt,
]: StoredSkill): SkillMastery {
  return { level, chance, answers, right, rightInARow, lastAt, masteredAt };
}

/** The column `skills` for a student's folded mastery. */
export function skillsColumn(skills: ReadonlyMap<string, SkillMastery>): Record<string, StoredSkill> {
  const packed = [...skills].map(([skillId, skill]): [string, StoredSkill] => {
    const { level, chance, answers, right, rightInARow, lastAt, masteredAt } = skill;
    const rounded = chance === null ? null : Math.round(chance * 10_000) / 10_000;
    return [skillId, [level, rounded, answers, right, rightInARow, lastAt, masteredAt]];
  });
  return Object.fromEntries(packed);
}

/** The column `days` for a student's evidence, oldest first. */
export function daysColumn(evidence: readonly SourcedEvidence[], timeZone: string): DayOfActivity[] {
  const days: DayOfActivity[] = [];
  let endsAt = -Infinity;
  for (const { at, credit } of evidence) {
    if (at >= endsAt) {
      const date = dayOf(at, timeZone);
      days.push({ day: date.day, answers: 0, right: 0, readings: 0 });
      endsAt = date.endsAt;
    }
    const day = present(days.at(-1), "a day was added");
    day[credit === null ? "readings" : "answers"]++;
    if (credit !== null && isRight(credit)) day.right++;
  }
  return days;
}

/** Time zones are slow, and all students of a class are active on the same days. */
const knownDays = new Map<string, { readonly day: string; readonly endsAt: number }>();
const knownDaysMax = 20_000;

function dayOf(at: number, timeZone: string) {
  // No time zone starts its day in the middle of a quarter of an hour.
  const key = `${timeZone} ${Math.floor(at / (15 * minuteMs))}`;
  let known = knownDays.get(key);
  if (known === undefined) {
    const date = zonedAt(at, timeZone).toPlainDate();
    known = {
      day: date.toString(),
      endsAt: date.add({ days: 1 }).toZonedDateTime(zoneIdOf(timeZone)).epochMilliseconds,
    };
    if (knownDays.size >= knownDaysMax) knownDays.clear();
    knownDays.set(key, known);
  }
  return known;
}
