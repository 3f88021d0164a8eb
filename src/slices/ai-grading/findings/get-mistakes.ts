import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { pathField } from "#contributions/subject.ts";
import { placeAddress } from "#shared/place-address.ts";
import { materialSubject, openToAllStudents } from "#slices/materials/api.ts";
import { isStaffOfTask } from "../policy.ts";
import { AnswerLine, modelField, taskIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { byCopy, lineOf, loadEntries } from "../task/entries.ts";
import { loadTask } from "../task/task.ts";
import { loadReport } from "./reports.ts";

const Mistake = z
  .object({
    title: z.string().meta({ description: "Without a chat model, it can be a student's words." }),
    description: z.string(),
    examples: z
      .array(z.object({ answer: AnswerLine, quote: z.string() }))
      .meta({ description: "One for each answer." }),
    materials: z.array(
      z.object({
        title: z.string(),
        heading: z.string(),
        text: z.string(),
        path: pathField,
        isOpenToAll: z.boolean().meta({ description: "Whether every student can open it now." }),
      }),
    ),
  })
  .meta({ id: "RecurringMistake" });

/** The report from the step `mistakes`. */
export const getMistakes = operation({
  name: "ai-grading.getMistakes",
  summary: "Shows the mistakes that several students made, with quotes and the materials that treat them.",
  kind: "read",
  input: z.strictObject({ taskId: taskIdField }),
  output: z.object({
    madeAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if there is no report yet." }),
    model: modelField,
    covered: z.int().meta({ description: "How many answers were looked at." }),
    mistakes: z.array(Mistake),
  }),
  policy: isStaffOfTask,
  async handle({ found: { row, courseId }, db, slices, actor, now }) {
    const report = await loadReport(db, row.id, "mistakes");
    if (report === null) return { madeAt: null, model: null, covered: 0, mistakes: [] };
    const { issues, ...about } = report;
    const entries = byCopy(await loadEntries(db, await loadTask(db, slices, row)));
    const ids = issues.flatMap(({ passages }) => passages.map(({ sourceId }) => sourceId));
    const seen = ids.length === 0 ? null : await materialSubject.seenBy({ database: db, actor, now }, ids);
    const open = await openToAllStudents(db, courseId, { materialIds: ids, now: exactTime(now) });
    const mistakes = issues.map(({ title, description, examples, passages }) => ({
      title,
      description,
      examples: examples.flatMap(({ id, quote }) => {
        const entry = entries.get(id);
        return entry === undefined ? [] : [{ answer: lineOf(entry), quote }];
      }),
      materials: passages.flatMap(({ sourceId: id, place, heading, text }) => {
        const material = seen?.get(id);
        const path = placeAddress(materialSubject.path({ courseId, id }), place);
        return material === undefined
          ? []
          : [{ title: material.title, heading, text, path, isOpenToAll: open.has(id) }];
      }),
    }));
    return { ...about, mistakes: mistakes.filter(({ examples }) => examples.length > 0) };
  },
});
