import type { Kysely } from "kysely";
import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { allActivitiesIn, awaitedWork } from "#slices/activities/api.ts";
import { groupNamesOf, versionField } from "#slices/courses/api.ts";
import { materialUpdated } from "../events.ts";
import { datesOf, requireThere } from "../material/materials.ts";
import { changesMaterial, materialRows } from "../policy.ts";
import { shownToStaff } from "../reading/viewing.ts";
import { audienceOf, shownToAudience } from "../revisions/shown-revisions.ts";
import { Material, materialIdField, Prerequisite, prerequisitesMax, releaseGroupsMax } from "../schema.ts";
import {
  type MaterialsTable,
  type MaterialsTables,
  operation,
  type PrerequisiteKindName,
} from "../tables.ts";
import { publicationOf, sayPublication } from "./publication.ts";
import { closesCircle, contradictionIn } from "./release.ts";

type Input = z.output<typeof input>;

const input = z.strictObject({
  materialId: materialIdField,
  version: versionField("the material"),
  publishAt: instantField("start", "When to publish the material automatically. Only for drafts.")
    .nullable()
    .default(null),
  availableFrom: instantField("start", "Until this time, students see it but can't open it.")
    .nullable()
    .default(null),
  availableUntil: instantField("end", "After this time, it's locked again.").nullable().default(null),
  after: z.array(Prerequisite).max(prerequisitesMax).default([]).meta({
    description:
      "What students must read or submit first. All of it is required. For solutions, use `work_over`, which waits until no one can submit. With `assignment`, a student can submit anything, read the material, and then withdraw or submit again.",
  }),
  groupIds: z
    .array(z.string().min(1).max(64))
    .max(releaseGroupsMax)
    .default([])
    .meta({ description: "The only groups that can open it. Empty for everyone." }),
});

/** Sets all release rules of a material: when it opens, and for whom. Rules that you leave out are removed. */
export const setMaterialRelease = operation({
  name: "materials.setMaterialRelease",
  summary: "Sets when a material opens: on a date, after other items, or for certain groups.",
  kind: "command",
  input,
  output: Material,
  policy: changesMaterial,
  refusals: { stale_version: "conflict", material_removed: "failed_precondition" },
  async handle({ input: request, found: { row }, actor, tx, now, emit }) {
    requireThere(row);
    await materialRows.requireVersion(tx, row, request.version);
    const { publishAt, availableFrom, availableUntil } = request;
    if (publishAt !== null && row.published)
      throw invalidField(
        "publishAt",
        "This material is already published. Unpublish it first, or set availableFrom.",
      );
    const contradiction = contradictionIn({ publishAt, availableFrom, availableUntil });
    if (contradiction !== null) throw invalidField(contradiction.field, contradiction.message);
    const audience = { requiredIds: request.after.map(({ id }) => id), groupIds: request.groupIds };
    const shown = await shownToAudience(tx, row, audience, now);
    await setPrerequisites(tx, row, request.after);
    await setGroups(tx, row, request.groupIds);
    const dates = { ...datesOf(row), publishAt, availableFrom, availableUntil };
    const publication = publicationOf(row, dates, now);
    const updated = await materialRows.update({ tx, actor, now }, row, {
      ...publication.changes,
      revision_shown: shown,
    });
    emit(materialUpdated, { materialId: row.id, courseId: row.course_id });
    sayPublication(emit, row, publication);
    return shownToStaff(tx, updated, now);
  },
});

async function setPrerequisites(
  tx: Kysely<MaterialsTables>,
  row: MaterialsTable,
  after: Input["after"],
): Promise<void> {
  const known = await requiredIn(tx, row.course_id);
  const { requiredIds } = await audienceOf(tx, row.id);
  for (const [index, { kind, id }] of after.entries()) {
    const field = `after.${index}`;
    const named = kind === "material" ? kind : "assignment";
    if (!requiredIds.includes(id) && !(await isOfCourse(tx, row.course_id, kind, id)))
      throw invalidField(field, `This course no longer has this ${named}.`);
    if (kind === "material" && closesCircle(row.id, [id], known))
      throw invalidField(field, "These materials would wait for each other, so neither would ever open.");
  }
  const rows = new Map(
    after.map(({ kind, id }) => [
      `${kind} ${id}`,
      { material_id: row.id, kind, required_id: id, course_id: row.course_id },
    ]),
  );
  await tx.deleteFrom("material_prerequisites").where("material_id", "=", row.id).execute();
  if (rows.size > 0)
    await tx
      .insertInto("material_prerequisites")
      .values([...rows.values()])
      .execute();
}

async function setGroups(
  tx: Kysely<MaterialsTables>,
  row: MaterialsTable,
  groupIds: readonly string[],
): Promise<void> {
  const known = await groupNamesOf(tx, row.course_id, groupIds);
  for (const [index, id] of groupIds.entries())
    if (!known.has(id)) throw invalidField(`groupIds.${index}`, "This course no longer has this group.");
  await tx.deleteFrom("material_groups").where("material_id", "=", row.id).execute();
  const rows = [...new Set(groupIds)].map((id) => ({
    material_id: row.id,
    group_id: id,
    course_id: row.course_id,
  }));
  if (rows.length > 0) await tx.insertInto("material_groups").values(rows).execute();
}

/** Which materials each material of the course requires. */
export async function requiredIn(
  tx: Kysely<MaterialsTables>,
  courseId: string,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const rows = await tx
    .selectFrom("material_prerequisites")
    .select(["material_id", "required_id"])
    .where("course_id", "=", courseId)
    .where("kind", "=", "material")
    .execute();
  const found = new Map<string, string[]>();
  for (const { material_id, required_id } of rows)
    found.set(material_id, [...(found.get(material_id) ?? []), required_id]);
  return found;
}

async function isOfCourse(
  tx: Kysely<MaterialsTables>,
  courseId: string,
  kind: PrerequisiteKindName,
  id: string,
): Promise<boolean> {
  const found =
    kind === "material"
      ? await tx
          .selectFrom("materials")
          .select("id")
          .where("id", "=", id)
          .where("course_id", "=", courseId)
          .where("removed_at", "is", null)
          .executeTakeFirst()
      : (await allActivitiesIn(tx, [courseId])).find((activity) => activity.id === id);
  return found !== undefined;
}

/** The work whose end opens a material. Materials in the trash count too, because students may already have read them. */
export const workAwaitedByMaterials = awaitedWork(async ({ database }, courseId) => {
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("material_prerequisites")
    .select("required_id")
    .where("course_id", "=", courseId)
    .where("kind", "=", "work_over")
    .execute();
  return rows.map((row) => row.required_id);
});
