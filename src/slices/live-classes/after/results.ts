/** The polls and questions of a class with their votes, which are counted each time. */
import type { Kysely } from "kysely";
import { evenInView } from "#kernel/access/private-tables.ts";
import { type ClassQuestion, type PollResult, questionsMax } from "../schema.ts";
import type { LiveClassesTables } from "../tables.ts";

export interface Results {
  /** The closed ones, in order. */
  readonly polls: PollResult[];
  /** Most votes first. Without those that were dismissed, withdrawn or hidden. */
  readonly questions: ClassQuestion[];
}

export async function loadResults(db: Kysely<LiveClassesTables>, classId: string): Promise<Results> {
  const counts = await evenInView(db)
    .selectFrom("live_class_votes")
    .select(({ fn }) => ["subject_id", "choice", fn.countAll().as("count")])
    .where("class_id", "=", classId)
    .groupBy(["subject_id", "choice"])
    .execute();
  const votes = new Map(
    counts.map(({ subject_id, choice, count }) => [`${subject_id} ${choice}`, Number(count)]),
  );
  const votesFor = (id: string, choice: number) => votes.get(`${id} ${choice}`) ?? 0;
  const polls = await db
    .selectFrom("live_class_polls")
    .selectAll()
    .where("class_id", "=", classId)
    .where("is_open", "=", false)
    .orderBy("id")
    .execute();
  const questions = await db
    .selectFrom("live_class_questions")
    .selectAll()
    .where("class_id", "=", classId)
    .where("state", "!=", "dismissed")
    .orderBy("id")
    .limit(questionsMax)
    .execute();
  return {
    polls: polls.map(({ id, question, options }) => ({
      pollId: id,
      question,
      options: options.map((text, option) => ({
        text,
        votes: votesFor(id, option),
      })),
    })),
    questions: questions
      .filter(({ hidden_at }) => hidden_at == null)
      .map(({ id, text, state }) => ({
        questionId: id,
        text,
        votes: votesFor(id, 1),
        isAnswered: state === "answered",
      }))
      .sort((one, other) => other.votes - one.votes),
  };
}
