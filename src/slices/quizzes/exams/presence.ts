/** Who has the app open during an exam. It's a room, so it works across nodes, and coming and going writes nothing. */

import { tablesOf } from "#engines/store/port.ts";
import { changedBy } from "#kernel/declare/actor.ts";
import { allowIf, both, type Policy } from "#kernel/declare/policy.ts";
import { roomFor } from "#kernel/declare/room.ts";
import { teaches, visibleStudents } from "#slices/courses/api.ts";
import { attemptsOf } from "../attempts/attempts.ts";
import { isInSession } from "../attempts/holder.ts";
import { seesQuiz } from "../policy.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";
import { isInRoom } from "./requirements.ts";

/** Exams, and ungraded rehearsals in a room. */
export const isMonitored = (quiz: QuizzesTable): boolean => quiz.is_exam || isInRoom(quiz);

type Profile =
  | { readonly role: "student" }
  /** `studentIds` is null for all of them. */
  | { readonly role: "proctor"; readonly studentIds: readonly string[] | null };

const takesPart: Policy<{ readonly id: string }, Profile> = {
  claim: "teaches the quiz's course, or has an attempt open in this session",
  async decide(question) {
    const { actor, database, input } = question;
    const decision = await seesQuiz.decide({ ...question, input: { quizId: input.id } });
    if (!decision.allowed) return decision;
    if (teaches(decision.found.access)) {
      const among = await visibleStudents(database, decision.found);
      return { ...decision, found: { role: "proctor", studentIds: among ? [...among] : null } };
    }
    const attempts = await attemptsOf(tablesOf<QuizzesTables>(database), input.id, changedBy(actor));
    const isTaking = attempts.some((row) => row.submitted_at === null && isInSession(row, actor));
    return both<Profile>(
      { ...decision, found: { role: "student" } },
      allowIf(isTaking, "You aren't taking this quiz here."),
    );
  },
};

/** Students can't send or see anything in it. */
export const presenceRoom = roomFor<QuizzesTables>()({
  name: "quizzes.presence",
  messages: {},
  policy: takesPart,
  load: async () => new Set<string>(),
  step(online, input) {
    if (input.type === "connected" && input.member.profile?.role === "student") online.add(input.member.id);
    if (input.type === "disconnected") online.delete(input.member.id);
  },
  async save() {},
  view: () => ({}),
  personalView: (online, { profile }) =>
    profile?.role === "proctor"
      ? { onlineIds: profile.studentIds?.filter((id) => online.has(id)) ?? [...online] }
      : null,
});
