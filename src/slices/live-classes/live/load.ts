/** Builds a live class from its rows, at the first connection and after a takeover. */
import type { Kysely } from "kysely";
import { namesOf } from "#slices/identity/api.ts";
import { classesByIds, stageOfClass } from "../class/classes.ts";
import type { LiveClassesTables } from "../tables.ts";
import { newAttendee } from "./attendance.ts";
import { newPoll, setChoice } from "./polls.ts";
import type { ClassState } from "./state.ts";

type Db = Kysely<LiveClassesTables>;

/** Null unless the class is live. */
export async function loadClass(db: Db, id: string, now: number): Promise<ClassState | null> {
  const [row] = await classesByIds(db, [id]);
  const stage = await stageOfClass(db, id);
  if (row?.live_since == null || stage === undefined) return null;
  const attendance = await db
    .selectFrom("live_class_attendance")
    .selectAll()
    .where("class_id", "=", id)
    .execute();
  const nameOf = await namesOf(
    db,
    attendance.map(({ person_id }) => person_id),
  );
  const questions = await db
    .selectFrom("live_class_questions")
    .selectAll()
    .where("class_id", "=", id)
    .orderBy("id")
    .execute();
  const polls = await db
    .selectFrom("live_class_polls")
    .selectAll()
    .where("class_id", "=", id)
    .orderBy("id")
    .execute();
  const shapes = await db
    .selectFrom("live_class_shapes")
    .select(({ fn }) => ["id", "person_id", fn<number>("length", ["shape"]).as("characters")])
    .where("class_id", "=", id)
    .execute();
  const latestPoll = polls.at(-1);
  const state: ClassState = {
    stage,
    attendees: new Map(attendance.map((row) => [row.person_id, newAttendee(row, nameOf(row.person_id))])),
    present: new Set(),
    openQuestions: new Map(
      questions
        .filter(({ state, hidden_at }) => state === "open" && hidden_at == null)
        .map((row) => [row.id, { row, votes: 0 }]),
    ),
    questionCount: questions.filter(({ state }) => state !== "dismissed").length,
    poll: latestPoll === undefined ? null : newPoll(latestPoll),
    pollCount: polls.length,
    shapes: new Map(shapes.map(({ id, person_id, characters }) => [id, { personId: person_id, characters }])),
    drawingFullAt: 0,
    tickAt: now,
  };
  for (const { person_id } of questions) {
    const asker = state.attendees.get(person_id);
    if (asker !== undefined) asker.questionCount += 1;
  }
  await loadVotes(db, state);
  return state;
}

async function loadVotes(db: Db, { stage, attendees, openQuestions, poll }: ClassState): Promise<void> {
  const subjectIds = [...openQuestions.keys(), ...(poll === null ? [] : [poll.row.id])];
  if (subjectIds.length === 0) return;
  const votes = await db
    .selectFrom("live_class_votes")
    .selectAll()
    .where("class_id", "=", stage.class_id)
    .where("subject_id", "in", subjectIds)
    .execute();
  for (const { subject_id, person_id, choice } of votes) {
    const question = openQuestions.get(subject_id);
    if (poll?.row.id === subject_id) setChoice(poll, person_id, choice);
    else if (question !== undefined && choice === 1) {
      question.votes += 1;
      attendees.get(person_id)?.upvoted.add(subject_id);
    }
  }
}
