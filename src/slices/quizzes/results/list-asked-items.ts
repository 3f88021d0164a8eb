import { z } from "zod";
import { pageFields, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { isAmong, isLimited, sectionFilterField, visibleStudents } from "#slices/courses/api.ts";
import { ItemType, listedItems } from "#slices/question-bank/api.ts";
import { isStaffOfQuiz } from "../policy.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import { Correction, quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { askedItemIds, editedItemIds, submittedAnswers } from "./answers.ts";
import { gradersByItem } from "./question-graders.ts";
import { regradeJob } from "./regrade-item.ts";

const AskedItem = z
  .object({
    itemId: z.string(),
    title: z.string(),
    type: ItemType,
    answers: z.int().meta({ description: "In submitted attempts." }),
    toGrade: z.int(),
    gradedByHand: z.int(),
    isEdited: z.boolean().meta({ description: "Whether some answers were scored with an earlier version." }),
    correction: Correction.nullable(),
    graderIds: z.array(z.string()).meta({ description: "Who grades it for the whole class." }),
  })
  .meta({ id: "AskedItem" });

/** Questions with ungraded answers come first, then those to regrade. `job` is a regrade that isn't done. */
export const listAskedItems = operation({
  name: "quizzes.listAskedItems",
  summary: "Lists the questions that students got in a quiz, with what there is to grade or regrade.",
  kind: "read",
  input: z.strictObject({ quizId: quizIdField, sectionId: sectionFilterField, ...pageFields }),
  output: pageOf(AskedItem).extend({ job: jobField }),
  policy: isStaffOfQuiz,
  async handle({ input, found: { row: quiz, courseId, access }, db }) {
    const graders = await gradersByItem(db, quiz.id);
    const givenIds = [...graders].flatMap(([itemId, ids]) =>
      isLimited(access) && ids.includes(access.limitedId) ? itemId : [],
    );
    const among = await visibleStudents(db, { courseId, access }, input.sectionId);
    const visible = submittedAnswers(db, quiz.id).where((each) =>
      each.or([isAmong("student_id", among), each("item_id", "in", ["", ...givenIds])]),
    );
    const editedIds = await editedItemIds(db, quiz, visible);
    const rows = await visible
      .select(({ fn }) => [
        "item_id",
        fn.countAll().as("answers"),
        fn.count("points_hundredths").as("graded"),
        fn.count("manual_hundredths").as("byHand"),
      ])
      .groupBy("item_id")
      .execute();
    const counts = new Map(rows.map((row) => [row.item_id, row]));
    const corrections = correctionsOf(quiz);
    const ids = await askedItemIds(db, quiz);
    const listed = await listedItems(db, quiz.course_id, ids);
    const items = ids
      .flatMap((id) => listed.get(id) ?? [])
      .map(({ itemId, title, type }) => {
        const { answers = 0, graded = 0, byHand = 0 } = counts.get(itemId) ?? {};
        return {
          itemId,
          title,
          type,
          answers: Number(answers),
          toGrade: Number(answers) - Number(graded),
          gradedByHand: Number(byHand),
          isEdited: editedIds.includes(itemId),
          correction: corrections.get(itemId) ?? null,
          graderIds: graders.get(itemId) ?? [],
        };
      });
    const urgency = ({ toGrade, isEdited, correction }: z.output<typeof AskedItem>) =>
      toGrade > 0 ? 2 : Number(isEdited && correction === null);
    items.sort((one, other) => urgency(other) - urgency(one));
    return { ...pageOfList(items, input), job: await jobAbout(db, [regradeJob], quiz.id) };
  },
});
