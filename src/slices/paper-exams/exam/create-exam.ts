import { z } from "zod";
import { instantField } from "#kernel/declare/instant-field.ts";
import { categoryIdField, newActivity, saveCategory } from "#slices/activities/api.ts";
import { courseIdField, isCourseStaff, titleField } from "#slices/courses/api.ts";
import { regradeRequestDaysUsual } from "#slices/grading/api.ts";
import { examUpdated } from "../events.ts";
import { examRows, examSubject, homeworkSubject } from "../policy.ts";
import { operation } from "../tables.ts";

export const createExam = operation({
  name: "paper-exams.createPaperExam",
  summary: "Creates a paper exam or handwritten homework as a draft, without questions. An exam hides names.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: titleField,
    isHomework: z.boolean().default(false).meta({ description: "Whether students upload their own pages." }),
    dueAt: instantField("end", "When the exam takes place, or the homework is due.").nullable().default(null),
    categoryId: categoryIdField,
  }),
  output: z.object({ examId: z.string() }),
  policy: isCourseStaff,
  async handle(context) {
    const { input, tx, newId, emit } = context;
    const row = newActivity(context, {
      id: newId(),
      course_id: input.courseId,
      kind: (input.isHomework ? homeworkSubject : examSubject).kind,
      title: input.title,
      due_at: input.dueAt,
      graded: true,
      hides_names: !input.isHomework,
      instructions: "",
      pages: [],
      found_boxes: [],
      name_box: null,
      number_grid: null,
      layout: 1,
      last_number: 0,
      job_token: null,
      failure: "",
      regrade_request_days: regradeRequestDaysUsual,
    });
    await examRows.insert(tx, row);
    await saveCategory(context, row, input.categoryId);
    emit(examUpdated, { courseId: row.course_id, examId: row.id });
    return { examId: row.id };
  },
});
