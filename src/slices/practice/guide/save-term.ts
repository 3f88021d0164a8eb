import type { Kysely } from "kysely";
import { z } from "zod";
import { termKey } from "#engines/guide/usage.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import type { Step } from "#kernel/declare/step.ts";
import { courseIdField, idField, isCourseStaff } from "#slices/courses/api.ts";
import { listMaterialOutline } from "#slices/materials/api.ts";
import { courseSkills } from "#slices/skills/api.ts";
import { keyTermSaved } from "../events.ts";
import { currentExtracts, type Extract } from "../extracts/extracts.ts";
import { termIdOf } from "../extracts/make-extracts.ts";
import { markUnread, requestReading } from "../extracts/read-materials.ts";
import { termsMax } from "../schema.ts";
import { operation, type PracticeTables, type PracticeTermsTable } from "../tables.ts";
import { decisionsIn, storeDecision } from "./decisions.ts";

export const wordingFields = {
  term: lineField(80, "The front of its flashcard."),
  definition: lineField(600, "Markdown."),
};

/** Its card changes immediately, and its question is made again a moment later. The wording outlives new versions of the file. */
export const saveTerm = operation({
  name: "practice.saveTerm",
  summary: "Rewords a key term of the study guide, or adds one to a topic.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    termId: idField("the term to reword").optional(),
    skillId: idField("the topic of a new term").optional(),
    ...wordingFields,
  }),
  output: z.object({ termId: z.string() }),
  policy: isCourseStaff,
  refusals: { too_many_terms: "failed_precondition" },
  async handle(context) {
    return { termId: await writeTerm(context, context.input, () => homeIn(context.tx, context.input)) };
  },
});

/** Whether a card is already about this term. */
export function isTwin(card: Pick<Extract, "id" | "prompt">, id: string, term: string): boolean {
  return card.id === id || termKey(card.prompt) === termKey(term);
}

/** Stores a term in an instructor's words, and returns its id. Without `termId`, it's a new one. */
export async function writeTerm(
  { tx, enqueue, emit }: Step<PracticeTables>,
  {
    courseId,
    termId,
    term,
    definition,
  }: Readonly<Record<"courseId" | "term" | "definition", string>> & { readonly termId?: string | undefined },
  homeOfNew: () => Promise<Pick<PracticeTermsTable, "material_id" | "heading" | "skill_id">>,
): Promise<string> {
  const materials = await listMaterialOutline(tx, courseId);
  const cards = await currentExtracts(tx, { courseId, materials, kind: "card" });
  const card = cards.find(({ id }) => id === termId);
  if (termId !== undefined && card === undefined)
    throw new Refusal("not_found", "This flashcard is no longer in the course.");
  const id = termId ?? termIdOf(term);
  const twin = cards.find((other) => other !== card && isTwin(other, id, term));
  if (twin !== undefined)
    throw invalidField(
      "term",
      `The study guide already has "${twin.prompt}". Edit or restore that term instead.`,
    );
  if (card === undefined && (await decisionsIn(tx, courseId)).length >= termsMax)
    throw new Refusal("too_many_terms", `A course can have at most ${termsMax} key terms.`);
  const home =
    card === undefined
      ? await homeOfNew()
      : { material_id: card.materialId, heading: card.heading, skill_id: "" };
  const row = { ...home, course_id: courseId, id };
  await storeDecision(tx, { ...row, decision: "written", term, definition });
  const wording = { prompt: term, content: definition, status: "approved" } as const;
  const own = { course_id: courseId, term_id: id };
  await tx
    .deleteFrom("practice_extracts")
    .where((each) => each.and(card === undefined ? own : { ...own, kind: "question" }))
    .execute();
  if (card === undefined)
    await tx
      .insertInto("practice_extracts")
      .values({ ...row, ...own, ...wording, kind: "card", position: 2 * termsMax, quote: "", place: "" })
      .execute();
  else
    await tx
      .updateTable("practice_extracts")
      .set(wording)
      .where((each) => each.and({ ...own, material_id: card.materialId }))
      .execute();
  await tx
    .deleteFrom("practice_reports")
    .where((each) => each.and({ course_id: courseId, subject_id: id }))
    .execute();
  // Even if the wording is the same as before, the question has to come back.
  await markUnread(tx, courseId, row.material_id);
  emit(keyTermSaved, { courseId, termId: id });
  await requestReading({ tx, enqueue }, courseId);
  return id;
}

/** A new term is shown and hidden with the first material of its topic. */
async function homeIn(
  tx: Kysely<PracticeTables>,
  { courseId, skillId = "" }: { readonly courseId: string; readonly skillId?: string | undefined },
) {
  const materialIds = new Set((await listMaterialOutline(tx, courseId)).map(({ materialId }) => materialId));
  const skill = (await courseSkills(tx, courseId)).find((each) => each.skillId === skillId);
  const source = skill?.sources.find(({ materialId }) => materialIds.has(materialId));
  if (source === undefined)
    throw invalidField("skillId", "A term needs a topic with a material. Edit the topic to choose one.");
  return { material_id: source.materialId, heading: source.heading, skill_id: skillId };
}
