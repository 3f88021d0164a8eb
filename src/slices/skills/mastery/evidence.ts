/** Gathers evidence from all slices. Every path to mastery starts here, so this alone decides what may count. */

import { present } from "#base/assert.ts";
import { hasCome, type Time } from "#base/time.ts";
import { type Evidence, learningEvidence } from "#contributions/evidence.ts";
import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { skillByTask } from "../map/matches.ts";
import { courseSkills, currentSkillIds, skillRows, skillsByMaterial } from "../map/skills.ts";

/** Evidence with the `kind` of its source. */
export type SourcedEvidence = Evidence & { readonly kind: string };
/** Evidence that is assigned to one skill. A material that teaches several skills gives an observation for each. */
export type SkillEvidence = SourcedEvidence & { readonly skillId: string };

export interface StudentsQuestion {
  readonly slices: Contributors;
  readonly courseId: string;
  /** At most 100. A student can have thousands of answers, so jobs ask for a few at a time. */
  readonly studentIds: readonly string[];
  /** Can be in the past. Then only what was done and shown by that time counts. */
  readonly now: Time;
}

export interface ShownEvidence {
  /** Oldest first. */
  readonly evidence: SourcedEvidence[];
  /** When more will be shown without anyone doing anything, or Infinity. */
  nextAt: number;
}

/**
 * The evidence whose result each student may know at `now`. What isn't released counts nowhere, not for instructors
 * either, so no figure that is derived from mastery can give it away.
 */
export async function shownEvidence(
  database: Database,
  { courseId, ...question }: StudentsQuestion,
  onlyKinds?: readonly string[],
): Promise<Map<string, ShownEvidence>> {
  const courses = await shownEvidenceByCourse(database, { ...question, courseIds: [courseId] }, onlyKinds);
  return present(courses.get(courseId), "each course has a result");
}

/** The same by course and student. Each source is asked once. */
export async function shownEvidenceByCourse(
  database: Database,
  {
    slices,
    courseIds,
    studentIds,
    now,
  }: Omit<StudentsQuestion, "courseId"> & { readonly courseIds: readonly string[] },
  onlyKinds?: readonly string[],
): Promise<Map<string, Map<string, ShownEvidence>>> {
  const empty = (id: string): [string, ShownEvidence] => [id, { evidence: [], nextAt: Infinity }];
  const courses = new Map(courseIds.map((id) => [id, new Map(studentIds.map(empty))] as const));
  if (courseIds.length === 0 || studentIds.length === 0) return courses;
  for (const source of learningEvidence.of(slices)) {
    if (onlyKinds?.includes(source.kind) === false) continue;
    const seen = new Set<string>();
    for (const { courseId, ...observation } of await source.ofStudents(database, {
      courseIds,
      studentIds,
      slices,
      now,
    })) {
      const student = courses.get(courseId)?.get(observation.studentId);
      const key = courseId + observation.studentId + observation.id;
      if (student === undefined || seen.has(key)) continue;
      seen.add(key);
      const countsFrom = Math.max(observation.at, observation.shownFrom);
      if (hasCome(countsFrom, now)) student.evidence.push({ ...observation, kind: source.kind });
      else student.nextAt = Math.min(student.nextAt, countsFrom);
    }
  }
  for (const students of courses.values())
    for (const { evidence } of students.values())
      evidence.sort((one, other) => one.at - other.at || (one.id < other.id ? -1 : 1));
  return courses;
}

/** Returns a function that assigns evidence to the course's skills, and drops what belongs to none. */
export async function loadSkillAssigner(
  database: Database,
  courseId: string,
): Promise<(evidence: readonly SourcedEvidence[]) => SkillEvidence[]> {
  const skills = await courseSkills(database, courseId);
  const ids = new Set(skills.map(({ skillId }) => skillId));
  const byTask = skillsByMaterial(skills);
  for (const [taskId, skillId] of await skillByTask(database, courseId))
    if (ids.has(skillId)) byTask.set(taskId, [skillId]);
  const bySkill = new Map<string | undefined, string[]>();
  for (const [askedId, skillId] of currentSkillIds(await skillRows(database, courseId)))
    if (ids.has(skillId)) bySkill.set(askedId, [skillId]);
  const skillIdsOf = ({ taskId, skillId }: Evidence) => byTask.get(taskId) ?? bySkill.get(skillId) ?? [];
  return (evidence) =>
    evidence.flatMap((observation) =>
      skillIdsOf(observation).map((skillId) => ({ ...observation, skillId })),
    );
}
