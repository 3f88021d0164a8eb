import { z } from "zod";
import { present } from "#base/assert.ts";
import { exactTime } from "#base/time.ts";
import { changedBy, courseTimeZone, teaches } from "#slices/courses/api.ts";
import { loadAsAssigned, windowAt } from "../accommodations/rules.ts";
import { isMonitored } from "../exams/presence.ts";
import { seesQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { QuizSummary, summariesOf } from "./quiz-view.ts";
import { settingsOf } from "./quizzes.ts";
import { loadKeyUse, loadReview } from "./review.ts";
import { QuizSettings } from "./settings-schema.ts";

const Quiz = QuizSummary.extend({
  settings: QuizSettings,
  review: z
    .object({ grade: z.boolean(), answers: z.boolean(), solutions: z.boolean() })
    .meta({ description: "What students can see of submitted attempts now." }),
  keysWaitFor: z
    .object({
      title: z.string(),
      until: z.int().nullable().meta({ description: "Milliseconds UTC. Null if no date is known." }),
    })
    .nullable()
    .meta({
      description:
        "For staff: the quiz that must close for everyone before students see the correct answers.",
    }),
  keysUsableIn: z.string().nullable().meta({
    description:
      "For staff: the title of a quiz that hasn't closed, in which students could use the hidden correct answers.",
  }),
  isReleased: z.boolean().meta({ description: "Whether an instructor has released the results." }),
  opensInMs: z.int().nullable().meta({ description: "Null once it has opened." }),
  isMonitored: z
    .boolean()
    .meta({ description: "Whether it's an exam, for which the people who teach see who is online." }),
  timeZone: z.string(),
  version: z.int(),
}).meta({ id: "Quiz" });
export type Quiz = z.output<typeof Quiz>;

/** Students never get the password, and only get the instructions once the quiz has opened for them. */
export const getQuiz = operation({
  name: "quizzes.getQuiz",
  summary: "Returns a quiz with the rules that apply to you, without its questions.",
  kind: "read",
  input: z.strictObject({ quizId: quizIdField }),
  output: Quiz,
  policy: seesQuiz,
  clockFields: ["opensInMs"],
  async handle(context) {
    const { db, actor, now, found, slices } = context;
    const { row } = found;
    const summary = present((await summariesOf(context, [row]))[0], "each quiz has a summary");
    const isUpcoming = windowAt(summary.rules, now) === "upcoming";
    const asOwn = await loadAsAssigned(db, row.course_id, changedBy(actor));
    const hidden = { password: null, instructions: isUpcoming ? "" : row.instructions };
    const looking = { database: db, slices, now };
    const review = await loadReview(looking, row);
    return {
      ...summary,
      settings: settingsOf(teaches(found.access) ? row : { ...asOwn(row), ...hidden }),
      review,
      ...(teaches(found.access)
        ? await loadKeyUse(looking, row, review)
        : { keysWaitFor: null, keysUsableIn: null }),
      isReleased: row.released_at !== null,
      opensInMs: isUpcoming ? (summary.rules.opensAt ?? 0) - exactTime(now) : null,
      isMonitored: isMonitored(row),
      timeZone: await courseTimeZone(db, row.course_id),
      version: row.version,
    };
  },
});
