import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { changedBy, courseIdField } from "#slices/courses/api.ts";
import { materialIdsField, openMaterials } from "#slices/materials/api.ts";
import { editsBank } from "../policy.ts";
import { categoryLengthMax } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireRoomForSet } from "./generations.ts";
import { countMax, runningMax } from "./schema.ts";
import { writeDrafts } from "./write-drafts.ts";

/** Starts a job. Follow it with `getGeneration`. */
export const generateItems = operation({
  name: "question-bank.generateItems",
  summary: "Generates draft questions from materials. They enter the question bank when you accept them.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    materialIds: materialIdsField.min(1, "Choose at least one material."),
    count: z.int().min(1).max(countMax).default(10).meta({ description: "How many questions." }),
    topic: lineField(
      categoryLengthMax,
      'Only a part of the materials, such as "loops" or "pages 12-30".',
    ).optional(),
    usesModel: z
      .boolean()
      .default(true)
      .meta({ description: "False for gap texts and definitions, even if there is a chat model." }),
  }),
  output: z.object({ generationId: z.string() }),
  policy: editsBank,
  refusals: { too_many_generations: "failed_precondition" },
  async handle({ input, actor, tx, now, newId, enqueue }) {
    const { courseId, materialIds, topic = "" } = input;
    const materials = await openMaterials(tx, actor, { materialIds, now });
    if (materialIds.some((id) => materials.get(id)?.courseId !== courseId))
      throw invalidField("materialIds", "One of these materials isn't in this course.");
    const others = await requireRoomForSet(tx, courseId);
    if (others.filter(({ job_id }) => job_id !== null).length >= runningMax)
      throw new Refusal(
        "too_many_generations",
        `${runningMax} sets of drafts are being written. Wait for one, or stop it.`,
      );
    const generationId = newId();
    const first = (materials.get(materialIds[0] ?? "")?.title ?? "").slice(0, 60).toWellFormed().trim();
    const all = materials.size > 1 ? `${first} and ${materials.size - 1} more` : first;
    await tx
      .insertInto("item_generations")
      .values({
        id: generationId,
        course_id: courseId,
        title: (topic === "" ? all : `${all}: ${topic}`).slice(0, categoryLengthMax).toWellFormed(),
        material_ids: materialIds,
        topic,
        uses_model: input.usesModel,
        wanted: input.count,
        dropped: {},
        job_id: await enqueue(writeDrafts, { generationId, courseId, personId: changedBy(actor) }),
        updated_at: now,
      })
      .execute();
    return { generationId };
  },
});
