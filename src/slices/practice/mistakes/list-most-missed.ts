import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import {
  courseIdField,
  isCourseStaff,
  onlyAmong,
  sectionFilterField,
  studentIdsOf,
  visibleStudents,
} from "#slices/courses/api.ts";
import { listedItems } from "#slices/question-bank/api.ts";
import { isRight, shownEvidence } from "#slices/skills/api.ts";
import { operation } from "../tables.ts";
import { askingKinds } from "./mistakes.ts";

const listedMax = 5;
const studentsAtOnce = 100;

const MissedQuestion = z
  .object({
    itemId: z.string(),
    excerpt: z.string().meta({ description: "The start of its text." }),
    answered: z.int().meta({ description: "The number of students who have answered it." }),
    missed: z
      .int()
      .meta({ description: "The number of students whose first answer got less than 70% of the points." }),
  })
  .meta({ id: "MostMissedQuestion" });

/** Like mastery, it only counts results that students may see, and takes a mostly right answer as right. */
export const listMostMissed = operation({
  name: "practice.listMostMissed",
  summary: "Lists the questions that most students missed in a course's quizzes and games.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ courseId: courseIdField, sectionId: sectionFilterField }),
  output: z.object({
    items: z.array(MissedQuestion).meta({ description: `Up to ${listedMax}, the most missed first.` }),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId, sectionId }, found, db, slices, now }) {
    const ids = onlyAmong(await studentIdsOf(db, courseId), await visibleStudents(db, found, sectionId));
    const counts = new Map<string, { answered: number; missed: number }>();
    for (const studentIds of batchesOf([...ids], studentsAtOnce)) {
      const students = await shownEvidence(db, { slices, courseId, studentIds, now }, askingKinds);
      for (const { evidence } of students.values()) {
        const firstAnswers = new Map(evidence.toReversed().map((answer) => [answer.taskId, answer]));
        for (const [itemId, { credit }] of firstAnswers) {
          const { answered = 0, missed = 0 } = counts.get(itemId) ?? {};
          counts.set(itemId, {
            answered: answered + 1,
            missed: missed + Number(credit !== null && !isRight(credit)),
          });
        }
      }
    }
    const most = Array.from(counts, ([itemId, count]) => ({ itemId, ...count }))
      .filter(({ missed }) => missed > 0)
      .sort(
        (one, other) =>
          other.missed - one.missed || one.answered - other.answered || (one.itemId < other.itemId ? -1 : 1),
      )
      .slice(0, listedMax);
    const items = await listedItems(
      db,
      courseId,
      most.map(({ itemId }) => itemId),
    );
    return { items: most.map((each) => ({ ...each, excerpt: items.get(each.itemId)?.excerpt ?? "" })) };
  },
});
