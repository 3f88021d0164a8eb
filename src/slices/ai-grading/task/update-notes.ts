import { z } from "zod";
import { versionField } from "#slices/courses/api.ts";
import { isStaffOfTask, taskRows } from "../policy.ts";
import { notesLengthMax, taskIdField } from "../schema.ts";
import { proposes } from "../steps/run.ts";
import { operation } from "../tables.ts";
import { cancelActiveStep } from "./task.ts";

const textField = z.string().trim().max(notesLengthMax);

/** Other notes make all proposals outdated, also those that a step is about to make. */
export const updateNotes = operation({
  name: "ai-grading.updateNotes",
  summary: "Saves your notes and a model answer for the proposals. Students never see them.",
  kind: "command",
  input: z.strictObject({
    taskId: taskIdField,
    version: versionField("the task"),
    notes: textField.meta({ description: "What the chat model should know about how you grade." }),
    reference: textField.meta({ description: "A model answer. Leave empty to use the question's own." }),
  }),
  output: z.object({ version: z.int() }),
  policy: isStaffOfTask,
  refusals: { stale_version: "conflict" },
  async handle({ input: { version, notes, reference }, found: { row }, tx, actor, now }) {
    await taskRows.requireVersion(tx, row, version);
    if (notes === row.notes && reference === row.reference) return { version };
    if (proposes(row.step)) await cancelActiveStep(tx, row, now);
    const saved = await taskRows.update({ tx, actor, now }, row, { notes, reference });
    return { version: saved.version };
  },
});
