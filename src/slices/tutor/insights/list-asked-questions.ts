import type { Kysely } from "kysely";
import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { wholeAnswer } from "#shared/whole-answer.ts";
import { isCourseStaff } from "#slices/courses/api.ts";
import { parseChunks } from "../conversations/turns.ts";
import { withMarks } from "../pipeline/citations.ts";
import { operation, type TutorTables, turnTexts } from "../tables.ts";
import { askedQuestions } from "./asked-questions.ts";
import { AskedPlace, placesOf, sharedKinds } from "./places.ts";
import {
  countStudents,
  follows,
  followsSelection,
  type SharedTurn,
  scopeFields,
  sharedTurns,
} from "./shared-turns.ts";

const examplesMax = 10;

const Asked = z
  .object({
    key: z.string().meta({ description: "For `createCourseAnswer`." }),
    question: z.string(),
    students: z.int(),
    names: z.array(z.string()).meta({ description: `Up to ${examplesMax}, if the school allows names.` }),
    unhelpful: z.int(),
    comments: z.array(z.string()).meta({ description: `Up to ${examplesMax} comments from ratings.` }),
    answer: z.string().meta({ description: "The tutor's latest answer, in Markdown. Can be empty." }),
    place: AskedPlace.nullable(),
    courseAnswerId: z.string().nullable().meta({ description: "The course answer that was written for it." }),
  })
  .meta({ id: "TutorAskedQuestion" });

const lists = {
  unanswered: ({ result }) => result === "unanswered",
  unhelpful: ({ rating }) => rating === "unhelpful",
  // Off-topic questions are often personal, so they're left out. By rating the answer, though, a student asks instructors to look at it.
  all: ({ result, rating }) => result !== "off_topic" || rating !== null,
} satisfies Record<string, (turn: SharedTurn) => boolean>;

/** Those that most students asked come first, and those with a course answer last. */
export const listAskedQuestions = operation({
  name: "tutor.listAskedQuestions",
  summary: "Lists what students asked the tutor: everything, what it couldn't answer, or what didn't help.",
  kind: "read",
  input: z.strictObject({
    ...scopeFields,
    list: z.enum(["all", "unanswered", "unhelpful"]).default("all"),
    topic: z
      .string()
      .max(500)
      .optional()
      .meta({ description: "Only questions about the place with this `path`." }),
    ...pageFields,
  }),
  output: pageOf(Asked),
  whileLocked: "open",
  policy: isCourseStaff,
  async handle({ input, found, actor, db, now, slices }) {
    const { courseId, topic } = input;
    const listed = (await sharedTurns(db, input, exactTime(now), found)).turns.filter(lists[input.list]);
    const placeOf = await placesOf({ database: db, actor, now, slices }, courseId, listed);
    const chosen = listed.filter((turn) => topic === undefined || placeOf(turn)?.path === topic);
    const { questions, redact } = await askedQuestions(db, courseId, chosen);
    const written = await db
      .selectFrom("course_answers")
      .select(["id", "question_key"])
      .where("course_id", "=", courseId)
      .orderBy("id")
      .execute();
    const answerIds = new Map(written.map(({ id, question_key }) => [question_key, id]));
    const ranked = questions
      .map((asked) => ({ ...asked, students: countStudents(asked.turns) }))
      .sort(
        (one, other) =>
          Number(answerIds.has(one.key)) - Number(answerIds.has(other.key)) || other.students - one.students,
      );
    const page = pageOfList(ranked, input);
    const latest = page.items.map(({ turns }) => turns[0]).filter((turn) => placeOf(turn) !== null);
    const answers = await answersOf(db, courseId, latest);
    const items = page.items.map(({ key, question, students, names, comments, turns }) => ({
      key,
      question,
      students,
      names: names.slice(0, examplesMax),
      unhelpful: turns.filter(lists.unhelpful).length,
      comments: comments.slice(0, examplesMax),
      answer: redact(answers.get(turns[0].id) ?? ""),
      place: placeOf(turns[0]),
      courseAnswerId: answerIds.get(key) ?? null,
    }));
    return { items, nextCursor: page.nextCursor };
  },
});

/** The texts of answers by the turn's id, without those that could repeat a student's work or private source. */
async function answersOf(db: Kysely<TutorTables>, courseId: string, turns: readonly SharedTurn[]) {
  const texts = new Map<string, string>();
  const ids = turns.filter(({ result }) => result === "answered").map(({ id }) => id);
  if (ids.length === 0) return texts;
  const chosen = db.selectFrom("tutor_turns").select("id").where("id", "in", ids);
  // A strong model gets small talk and selected text, which instructors don't see, and its explanation could repeat those.
  const afterPrivate = await chosen
    .where((each) =>
      follows(each, courseId, "small_talk", "asked_back", "off_topic").or(followsSelection(each, courseId)),
    )
    .execute();
  const rows = await chosen.select("chunks").execute();
  for (const { id, chunks } of await turnTexts.decrypt(db, rows)) {
    const { text, explanation, citations } = wholeAnswer(parseChunks(chunks));
    const shared = afterPrivate.some((row) => row.id === id) ? "" : explanation;
    if (citations.every(({ kind, role }) => role === "further" || sharedKinds.includes(kind)))
      texts.set(
        id,
        withMarks(`${shared}\n\n${text}`.trim(), () => ""),
      );
  }
  return texts;
}
