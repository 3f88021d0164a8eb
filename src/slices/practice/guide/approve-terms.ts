import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { currentExtracts, openExtracts } from "../extracts/extracts.ts";
import { requestReading } from "../extracts/read-materials.ts";
import { operation } from "../tables.ts";
import { storeDecision } from "./decisions.ts";

const termsAtOnce = 100;

/** It holds for the definition as it is now. One that changes with a new version of its file needs another look. */
export const approveTerms = operation({
  name: "practice.approveTerms",
  summary: "Keeps key terms with their questions. Suggested ones then reach students too.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    termIds: z.array(idField("a term")).min(1).max(termsAtOnce),
  }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ input: { courseId, termIds }, tx, enqueue }) {
    const materials = await listMaterialOutline(tx, courseId);
    const cards = await currentExtracts(tx, { courseId, materials, kind: "card", ids: termIds });
    if (cards.length < new Set(termIds).size)
      throw new Refusal("not_found", "One of these isn't in the course. Reload the page and try again.");
    const waiting = cards.filter(({ status }) => status !== "approved");
    for (const { id, materialId, heading, prompt, content } of await openExtracts(tx, courseId, waiting)) {
      const key = { course_id: courseId, material_id: materialId };
      await storeDecision(tx, {
        ...key,
        id,
        heading,
        skill_id: "",
        decision: "approved",
        term: prompt,
        definition: content,
      });
      await tx
        .updateTable("practice_extracts")
        .set({ status: "approved" })
        .where((row) => row.and({ ...key, term_id: id }))
        .execute();
    }
    await requestReading({ tx, enqueue }, courseId);
    return {};
  },
});
