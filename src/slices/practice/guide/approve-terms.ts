import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { currentExtracts, type Extract, openExtracts } from "../extracts/extracts.ts";
import { markUnread, requestReading } from "../extracts/read-materials.ts";
import { operation, type PracticeTables } from "../tables.ts";
import { storeDecision } from "./decisions.ts";

const termsAtOnce = 100;

/** An approval applies to the definition as it is now. If a new version of the file changes the definition, it needs another review. */
export const approveTerms = operation({
  name: "practice.approveTerms",
  summary: "Keeps key terms with their questions. Suggested ones then reach students too.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    termIds: z.array(idField("a term")).min(1).max(termsAtOnce),
    isApproved: z.boolean().default(true).meta({
      description: "False undoes it, so that they wait again. Terms in an instructor's own words stay.",
    }),
  }),
  output: z.object({}),
  policy: isCourseStaff,
  async handle({ input: { courseId, termIds, isApproved }, tx, enqueue }) {
    const materials = await listMaterialOutline(tx, courseId);
    const cards = await currentExtracts(tx, { courseId, materials, kind: "card", ids: termIds });
    if (cards.length < new Set(termIds).size)
      throw new Refusal("not_found", "One of these isn't in the course. Reload the page and try again.");
    await (isApproved ? approve(tx, courseId, cards) : withdraw(tx, courseId, termIds));
    await requestReading({ tx, enqueue }, courseId);
    return {};
  },
});

async function approve(tx: Kysely<PracticeTables>, courseId: string, cards: readonly Extract[]) {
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
}

/** Students lose the cards and questions at once. The job then gives back the cards that need no review. */
async function withdraw(tx: Kysely<PracticeTables>, course_id: string, termIds: readonly string[]) {
  const withdrawn = await tx
    .deleteFrom("practice_terms")
    .where((row) => row.and({ course_id, decision: "approved" }))
    .where("id", "in", termIds)
    .returning(["id", "material_id"])
    .execute();
  for (const { id, material_id } of withdrawn) {
    await tx
      .updateTable("practice_extracts")
      .set({ status: "suggested" })
      .where((row) => row.and({ course_id, term_id: id }))
      .execute();
    // The instructors' decisions may now be the same as when the job last ran, so without this the job would skip the material.
    await markUnread(tx, course_id, material_id);
  }
}
