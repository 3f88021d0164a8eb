/** The materials that an instructor has opened for closed-book work, or for an exam in a room. */

import { z } from "zod";
import type { Asking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import type { Question } from "#kernel/declare/policy.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import {
  activitiesByIds,
  managesActivity,
  seesActivity,
  setActivity,
  workContents,
} from "#slices/activities/api.ts";
import { closedAmong, idField } from "#slices/courses/api.ts";
import { isInSeenModule } from "../policy.ts";
import { type Material, materialIdField } from "../schema.ts";
import type { MaterialsTables } from "../tables.ts";
import { operation } from "../tables.ts";
import { listMaterialOutline } from "./material-outline.ts";
import { openMaterials } from "./open-materials.ts";

const openMaterialsMax = 200;

const isOpenDuring = ({ open_materials: open }: ActivityRow, materialId: string | undefined) =>
  open !== null && (open.all || (materialId !== undefined && open.ids.includes(materialId)));

/**
 * Whether the requested materials stay open during all these activities, for `staysOpen` and `openInExamRoom`. A request
 * that names no material asks for all of them.
 */
export async function areOpenDuring(
  activityIds: readonly string[],
  _found: unknown,
  { database, input }: Question<{ readonly materialId?: string; readonly materialIds?: readonly string[] }>,
): Promise<boolean> {
  const ids = input.materialIds ?? [input.materialId];
  return (await activitiesByIds(database, activityIds)).every((work) =>
    ids.every((id) => isOpenDuring(work, id)),
  );
}

export const setOpenMaterials = operation({
  name: "materials.setOpenMaterials",
  summary: "Chooses the materials that students can use during closed-book work or an exam in a room.",
  kind: "command",
  input: z.strictObject({
    activityId: idField("the exam or other work"),
    allMaterials: z
      .boolean()
      .default(false)
      .meta({ description: "Opens all of them, also those added later." }),
    materialIds: z.array(materialIdField).max(openMaterialsMax).default([]),
  }),
  output: z.object({}),
  policy: managesActivity,
  async handle({ input: { allMaterials, materialIds }, found: { row, courseId }, tx }) {
    const known = new Set((await listMaterialOutline(tx, courseId)).map(({ materialId }) => materialId));
    if (!materialIds.every((id) => known.has(id)))
      throw invalidField("materialIds", "This course has no such material.");
    await setActivity(tx, row.id, { open_materials: { all: allMaterials, ids: [...new Set(materialIds)] } });
    return {};
  },
});

/** The list of everything other than materials comes from the same rules that the guards apply, so it's always accurate. */
export const getOpenMaterials = operation({
  name: "materials.getOpenMaterials",
  summary:
    "Lists the materials, and all else, that students can use during closed-book work or an exam in a room.",
  kind: "read",
  input: z.strictObject({ activityId: idField("the exam or other work") }),
  output: z.object({
    allMaterials: z.boolean(),
    materials: z
      .array(
        z.object({
          materialId: z.string(),
          title: z.string(),
          state: z.string().meta({ description: "Students can only open what is `published`." }),
        }),
      )
      .meta({ description: "For students, only those that they can open." }),
    alsoInClosedBook: z.array(serverText).meta({ description: "What else stays open in the course." }),
    alsoInExamRoom: z
      .array(serverText)
      .meta({ description: "What else stays open in a room, in any course." }),
  }),
  policy: seesActivity,
  async handle({ found: { row, courseId }, actor, db, now, slices }) {
    const materialIds = (await listMaterialOutline(db, courseId))
      .map(({ materialId }) => materialId)
      .filter((id) => isOpenDuring(row, id));
    const open = await openMaterials(db, actor, { materialIds, now, slices });
    const reasons = (rules: readonly { readonly reason: string }[]) => rules.map(({ reason }) => reason);
    return {
      allMaterials: row.open_materials?.all === true,
      materials: materialIds.flatMap((id) => open.get(id) ?? []),
      alsoInClosedBook: reasons(
        slices.flatMap(({ staysOpen = [], rooms = [] }) => [
          ...staysOpen,
          ...rooms.flatMap((room) => room.closedBookPart ?? []),
        ]),
      ),
      alsoInExamRoom: reasons(slices.flatMap(({ openInExamRoom = [] }) => openInExamRoom)),
    };
  },
});

/** A formula sheet that was chosen for an exam is part of that exam. */
export const materialsOfWork = workContents(async ({ database }, _courseId, workIds) => {
  const ids = (await activitiesByIds(database, workIds)).flatMap((work) => work.open_materials?.ids ?? []);
  if (ids.length === 0) return [];
  const db = tablesOf<MaterialsTables>(database);
  const rows = await db.selectFrom("materials").selectAll().where("id", "in", ids).orderBy("id").execute();
  // Some students can only use a PDF as text, or a recording with its captions.
  const texts = db.selectFrom("material_pdf_texts").select(["material_id", "file_hash", "page", "version"]);
  const captions = db.selectFrom("material_captions").select(["id", "sha256"]);
  return [
    await gather(rows, async ({ place: _, ...row }) => [[row, await isInSeenModule(database, row)]]),
    await texts
      .where("material_id", "in", ids)
      .orderBy("material_id")
      .orderBy("file_hash")
      .orderBy("page")
      .execute(),
    await captions.where("material_id", "in", ids).orderBy("id").execute(),
  ];
});

/** During closed-book work, the contents only have titles, because a description or a link could be the material itself. */
export async function withoutClosed(
  asking: Asking,
  courseId: string,
  materials: readonly Material[],
): Promise<Material[]> {
  const [closed] = await closedAmong(asking, [{ courseId }]);
  const work = closed === undefined ? [] : await activitiesByIds(asking.database, closed.activityIds);
  return materials.map((material) =>
    work.every((each) => isOpenDuring(each, material.materialId))
      ? material
      : { ...material, description: "", url: null },
  );
}
