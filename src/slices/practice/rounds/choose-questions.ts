/** Fills a round: the policy names the skills, and each gets the questions that the student saw longest ago. */
import { chanceOf } from "#slices/question-bank/api.ts";
import type { Attending, Practicing, Question } from "../questions/catalog.ts";
import type { Student } from "../questions/student.ts";
import type { RoundKind } from "../schema.ts";
import {
  planOutlineRound,
  planPlacement,
  planRound,
  planSkillRound,
  planTestOut,
  roundLength,
  type Slot,
} from "./plan-round.ts";

/** Older answers no longer affect which question comes next. */
const rememberedMax = 1_000;

export interface RoundWish {
  readonly kind: RoundKind;
  readonly skillId?: string | undefined;
}

export type Recent = Awaited<ReturnType<typeof recentAnswers>>;

/** What the student has answered in practice, newest first. */
export function recentAnswers({ courseId, ...student }: Practicing) {
  return ownAnswers({ ...student, courseIds: [courseId] })
    .limit(rememberedMax)
    .execute();
}

/** The same for each course, in one query. It has no limit, since mastery reads these rows anyway. */
export async function recentAnswersByCourse(attending: Attending): Promise<ReadonlyMap<string, Recent>> {
  const rows = await ownAnswers(attending).select("course_id").execute();
  const courses = Map.groupBy(rows, (row) => row.course_id);
  return new Map([...courses].map(([courseId, own]) => [courseId, own.slice(0, rememberedMax)]));
}

function ownAnswers({ db, courseIds, studentId }: Attending) {
  return db
    .selectFrom("practice_answers")
    .select(["question_id", "skill_id", "reason", "answered_at"])
    .where("course_id", "in", courseIds)
    .where("person_id", "=", studentId)
    .where("answered_at", "is not", null)
    .orderBy("answered_at", "desc")
    .orderBy("position", "desc");
}

/** The skills of the student's next round of this kind. Empty if there is nothing to ask. */
export function slotsFor(
  student: Pick<Student, "learner" | "questions" | "isPersonalized">,
  recent: Recent,
  { kind, skillId }: RoundWish,
): Slot[] {
  const { learner, questions, isPersonalized } = student;
  if (kind === "placement") return planPlacement(learner.skills);
  if (skillId !== undefined) {
    const skill = learner.skills.find(({ id }) => id === skillId);
    return skill === undefined ? [] : (kind === "test_out" ? planTestOut : planSkillRound)(skill);
  }
  const last = recent.find(({ reason }) => reason === "outline");
  const slots = isPersonalized
    ? planRound(learner)
    : planOutlineRound(learner.skills, last?.skill_id ?? null);
  // Questions that fit no skill fill a short round. Each is also asked once, since no skill would ever bring it up.
  const loose = questions.get("") ?? [];
  const seen = new Set(recent.map(({ question_id }) => question_id));
  const count = Math.max(roundLength - slots.length, Number(loose.some(({ id }) => !seen.has(id))));
  return [...slots, ...loose.slice(0, count).map((): Slot => ({ skillId: "", reason: "extra" }))];
}

/** A different question for each slot. Among those that are new to the student, the instructors' own come first. */
export function chooseQuestions(
  slots: readonly Slot[],
  {
    questions,
    recent,
    seed,
  }: { readonly questions: Student["questions"]; readonly recent: Recent; readonly seed: number },
): (Slot & { readonly question: Question })[] {
  const seenAt = new Map(recent.toReversed().map((row) => [row.question_id, row.answered_at ?? 0]));
  const rankOf = ({ id, extract }: Question) =>
    seenAt.get(id) ?? Number(extract !== null) + chanceOf(seed, id);
  const queues = new Map(
    [...new Set(slots.map(({ skillId }) => skillId))].map((skillId) => [
      skillId,
      (questions.get(skillId) ?? [])
        .map((question) => ({ question, rank: rankOf(question) }))
        .sort((one, other) => one.rank - other.rank),
    ]),
  );
  return slots.flatMap((slot) => {
    const next = queues.get(slot.skillId)?.shift();
    return next === undefined ? [] : { ...slot, question: next.question };
  });
}
