/** Mastery calculated from the evidence itself, so it includes an answer as soon as that is committed. */
import { present } from "#base/assert.ts";
import type { OwnReading } from "#contributions/reading.ts";
import type { Database } from "#engines/store/port.ts";
import { type Skill, type StudentQuestion, skillsOfStudent } from "../map/skills.ts";
import { loadCourseModel } from "./course-model.ts";
import {
  loadSkillAssigner,
  type ShownEvidence,
  type SkillEvidence,
  type SourcedEvidence,
  type StudentsQuestion,
  shownEvidence,
} from "./evidence.ts";
import { type FoldedMastery, foldMastery, notStarted, type SkillMastery } from "./fold.ts";

export interface TracedMastery extends FoldedMastery {
  /** What it was folded from, oldest first, each with the mastery of its skill afterward. */
  readonly evidence: readonly (SkillEvidence & { readonly after: SkillMastery })[];
  /** All that the student may know, also what belongs to no skill. Oldest first. */
  readonly shown: readonly SourcedEvidence[];
}

/** What a caller has already loaded for a course, together with other courses. */
export interface MasteryFacts {
  readonly reading: readonly OwnReading[];
  /** By student. */
  readonly evidence: ReadonlyMap<string, ShownEvidence>;
}

/** The mastery of a few students in all skills, also hidden ones. With an earlier `now`, as it was then. */
export async function masteryOfStudents(
  database: Database,
  question: StudentsQuestion,
  loaded?: Pick<MasteryFacts, "evidence">,
): Promise<Map<string, TracedMastery>> {
  const model = await loadCourseModel(database, question.courseId);
  const assign = await loadSkillAssigner(database, question.courseId);
  const students = new Map<string, TracedMastery>();
  for (const [studentId, shown] of loaded?.evidence ?? (await shownEvidence(database, question))) {
    const evidence: TracedMastery["evidence"][number][] = [];
    const folded = foldMastery(model, assign(shown.evidence), (observation, after) =>
      evidence.push({ ...observation, after }),
    );
    students.set(studentId, { ...folded, evidence, shown: shown.evidence });
  }
  return students;
}

export interface StudentMastery extends Omit<TracedMastery, "skills"> {
  /** The skills that the student may see, in the order of the outline. */
  readonly skills: readonly (Skill & SkillMastery)[];
}

/** One student's map. Everything in it may be shown to them, except the ids of questions. */
export async function masteryOfStudent(
  database: Database,
  question: StudentQuestion,
  loaded?: MasteryFacts,
): Promise<StudentMastery> {
  const { studentId } = question;
  const skills = await skillsOfStudent(database, question, loaded?.reading);
  const all = await masteryOfStudents(database, { ...question, studentIds: [studentId] }, loaded);
  const own = present(all.get(studentId), "each student has a result");
  const ids = new Set(skills.map(({ skillId }) => skillId));
  return {
    skills: skills.map((skill) => ({ ...skill, ...(own.skills.get(skill.skillId) ?? notStarted) })),
    evidence: own.evidence.filter(({ skillId }) => ids.has(skillId)),
    shown: own.shown,
    forecast: own.forecast,
  };
}
