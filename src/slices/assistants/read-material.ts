/** The materials of a course, and their text. */
import { z } from "zod";
import { encodeCursor, offsetOf, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { materialIdField } from "#slices/materials/api.ts";
import { citationOf, passageRefusals, passagesOf } from "./cited-passages.ts";
import { operation } from "./operation.ts";
import { readableMaterials, requireReadable } from "./readable.ts";

function pageIn<Item>(
  all: readonly Item[],
  input: { readonly cursor?: string | undefined; readonly limit: number },
) {
  const end = offsetOf(input) + input.limit;
  return {
    items: all.slice(offsetOf(input), end),
    nextCursor: all.length > end ? encodeCursor([end]) : null,
  };
}

/** Links are left out, because they have no text. */
export const listMaterials = operation({
  name: "assistants.listMaterials",
  summary: "Lists the files and pages of a course that an AI assistant can read.",
  kind: "read",
  forAssistants: true,
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(z.object({ materialId: z.string(), title: z.string() }).meta({ id: "AssistantMaterial" })),
  policy: isCourseStaff,
  async handle(context) {
    const materials = await readableMaterials(context.db, context);
    return pageIn(
      materials.filter(({ kind }) => kind !== "link"),
      context.input,
    );
  },
});

const Passage = z
  .object({
    passageId: z.string(),
    place: z.string().meta({ description: "Such as page=3 or slide=2. Can be empty." }),
    heading: z.string(),
    text: z.string().meta({ description: "In Markdown." }),
  })
  .meta({ id: "AssistantPassage" });

/** The same passages that questions and slides are generated from. */
export const readMaterial = operation({
  name: "assistants.readMaterial",
  summary: "Returns the text of a material in passages, whose ids drafts give as their sources.",
  kind: "read",
  forAssistants: true,
  input: z.strictObject({ courseId: courseIdField, materialId: materialIdField, ...pageFields }),
  output: pageOf(Passage),
  policy: isCourseStaff,
  refusals: passageRefusals,
  prepare: (context) => passagesOf({ ...context, services: context }, [context.input.materialId]),
  async handle(context) {
    const { db, input, facts } = context;
    await requireReadable(db, context, [input.materialId]);
    const { items, nextCursor } = pageIn(facts, input);
    return {
      items: items.map((each) => ({ ...each, passageId: citationOf(each), text: each.markdown })),
      nextCursor,
    };
  },
});
