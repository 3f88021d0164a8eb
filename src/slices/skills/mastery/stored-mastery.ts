/** The stored mastery of a class. It follows the evidence within a second, and can be recomputed at any time. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { studentIdsOf } from "#slices/courses/api.ts";
import { courseSkills, hasSkillTables, type Skill } from "../map/skills.ts";
import type { SkillsTables } from "../tables.ts";
import type { MasteryLevel, SkillMastery } from "./fold.ts";

/** A class has tens of thousands of these, so they're stored without the names of the fields. */
type StoredSkill = [
  level: MasteryLevel,
  chance: number | null,
  answers: number,
  right: number,
  rightInARow: number,
  lastAt: number | null,
  masteredAt: number | null,
];

/** What a student did on one day, whether it belongs to a skill or not. */
export interface DayOfActivity {
  /** `2027-03-14`, in the course's time zone. */
  readonly day: string;
  readonly answers: number;
  readonly right: number;
  /** Materials read to the end. */
  readonly readings: number;
}

export interface ClassMastery {
  /** In the order of the outline, with those of drafts. */
  readonly skills: readonly Skill[];
  /** Every active student, with the skills in which they have evidence. For the others, use `notStarted`. */
  readonly students: ReadonlyMap<string, ReadonlyMap<string, SkillMastery>>;
}

/** For people who teach the course. A class of 1,000 takes about 50 ms, so read it in a heavy read or a job. */
export async function classMastery(database: Database, courseId: string): Promise<ClassMastery> {
  const students = new Map<string, Map<string, SkillMastery>>();
  for (const [studentId, json] of await storedColumn(database, courseId, "skills")) {
    const stored = Object.entries(JSON.parse(json ?? "{}") as Record<string, StoredSkill>);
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
  return new Map(
    [...stored].map(([studentId, json]) => [studentId, JSON.parse(json ?? "[]") as DayOfActivity[]]),
  );
}

async function storedColumn(database: Database, courseId: string, column: "skills" | "days") {
  const rows = (await hasSkillTables(database))
    ? await tablesOf<SkillsTables>(database)
        .selectFrom("student_mastery")
        .select(["person_id", column])
        .where("course_id", "=", courseId)
        .execute()
    : [];
  const stored = new Map(rows.map((row) => [row.person_id, row[column]]));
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
