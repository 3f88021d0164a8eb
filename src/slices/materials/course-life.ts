/**
 * Copies materials with a course as they are now, and releases their files when the course is deleted. Reading activity
 * and earlier revisions aren't copied.
 */

import { z } from "zod";
import { groupSetUses } from "#contributions/course-setup.ts";
import { tablesOf } from "#engines/store/port.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { outlineOf } from "#slices/courses/api.ts";
import { portableGroups, portablePrerequisites, portableRelease } from "./contents/portable-release.ts";
import { draftColumns, hasOldDate, releaseDueAt } from "./contents/release.ts";
import { captionFiles, currentFiles, pageImages, releaseFiles } from "./material/material-files.ts";
import { bytesByCourse } from "./material/storage.ts";
import { putText, textPagesMax } from "./page-texts/pdf-texts.ts";
import { pageTextCharactersMax } from "./page-texts/read-page.ts";
import { captionBytesMax, captionsMax } from "./schema.ts";
import type { CaptionsTable, MaterialsTables, PageImagesTable } from "./tables.ts";
import { materialsTables } from "./tables.ts";
import { dropTranscript } from "./transcripts/transcripts.ts";

const part = coursePartFor<MaterialsTables>();

const materialRows = part({
  choice: "materials",
  isItem: true,
  async read({ db, courseId }) {
    const { modules, headings } = await outlineOf(db, courseId, { drafts: false });
    const seen = new Set(
      [...modules, ...headings.flatMap((each) => each.modules)].map((each) => each.moduleId),
    );
    const rows = await db
      .selectFrom("materials")
      .leftJoin("material_page_texts as page", (join) =>
        join.onRef("page.material_id", "=", "materials.id").onRef("page.revision", "=", "materials.revision"),
      )
      .selectAll("materials")
      .select("page.text as page_text")
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .orderBy("materials.id")
      .execute();
    return rows.map((row) => ({
      ...row,
      // What was scheduled is scheduled again.
      published: row.published && row.publish_at === null,
      isHidden: row.module_id !== "" && !seen.has(row.module_id),
    }));
  },
  idOf: (row) => row.id,
  notes(row, isCopied) {
    if (!row.published && row.publish_at === null) return [];
    if (row.isHidden && !isCopied(row.module_id)) return [{ kind: "unpublished", title: row.title }];
    return (row.publish_at ?? row.available_from) === null
      ? []
      : [{ kind: "opens_on_date", title: row.title }];
  },
  dates: (row) =>
    (["publish_at", "available_from", "available_until"] as const).flatMap((field) => {
      const at = row[field];
      return at === null ? [] : [{ title: row.title, field, at }];
    }),
  portable: portableRelease,
  async write(step, rows) {
    const { tx, now, courseId, by, newIdOf, newIdIfCopied, shift, relinked } = step;
    for (const { page_text, isHidden, ...row } of rows) {
      const id = newIdOf(row.id);
      const moduleId = newIdIfCopied(row.module_id);
      // A material that was hidden with its module becomes a draft if that module isn't copied, so that it doesn't appear.
      const becomesDraft =
        (isHidden && moduleId === null) || hasOldDate(shift(row.publish_at), shift(row.available_from), now);
      const published = !becomesDraft && row.published;
      const dates = {
        published,
        publishAt: becomesDraft ? null : shift(row.publish_at),
        availableFrom: shift(row.available_from),
        availableUntil: shift(row.available_until),
      };
      await currentFiles.insert(step, {
        ...row,
        id,
        course_id: courseId,
        module_id: moduleId ?? "",
        published,
        description: relinked(row.description),
        publish_at: dates.publishAt,
        available_from: dates.availableFrom,
        available_until: dates.availableUntil,
        // Students aren't notified about what is open from the start.
        released_at: published && (dates.availableFrom ?? 0) <= now ? now : null,
        release_due_at: releaseDueAt(dates, false, now),
        revision: 1,
        revision_note: "",
        revised_by: by,
        revised_at: now,
        revision_shown: 0,
        version: 1,
        created_by: by,
        created_at: now,
        updated_by: by,
        updated_at: now,
      });
      if (page_text !== null)
        await tx
          .insertInto("material_page_texts")
          .values({ material_id: id, revision: 1, text: relinked(page_text) })
          .execute();
    }
  },
});

const ofThere = (db: Tx, courseId: string) =>
  db.selectFrom("materials").select("id").where("course_id", "=", courseId).where("removed_at", "is", null);

/** Copies the images or captions of materials. */
function filesPart<Row extends PageImagesTable | CaptionsTable>(
  files: {
    list(db: Tx, match: { readonly material_id: ReturnType<typeof ofThere> }): Promise<Row[]>;
    insert(step: Step<MaterialsTables>, row: Row): Promise<void>;
  },
  portable: PortablePart<MaterialsTables, Row, Row> | string,
) {
  return part({
    choice: "materials",
    read: ({ db, courseId }) => files.list(db, { material_id: ofThere(db, courseId) }),
    idOf: (row) => row.id,
    portable,
    async write(step, rows) {
      const { now, by, newIdOf } = step;
      for (const row of rows)
        await files.insert(step, {
          ...row,
          id: newIdOf(row.id),
          material_id: newIdOf(row.material_id),
          created_by: by,
          created_at: now,
        });
    },
  });
}

const images = filesPart(pageImages, "The images of a page travel with its text.");
const captions = filesPart<CaptionsTable>(captionFiles, {
  name: "captions",
  schema: rowSchema(materialsTables.material_captions, { bytes: z.int().max(captionBytesMax) }),
  max: captionsMax,
  owners: ["file"],
  ownerOf: (row) => row.material_id,
  nameOf: (row) => row.language,
});

const pdfTexts = part({
  choice: "materials",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("material_pdf_texts")
      .innerJoin("materials", (join) =>
        join.onRef("materials.id", "=", "material_id").onRef("sha256", "=", "file_hash"),
      )
      .selectAll("material_pdf_texts")
      .where("material_id", "in", ofThere(db, courseId))
      .orderBy("material_id")
      .orderBy("page")
      .execute(),
  idOf: () => null,
  portable: {
    name: "pdf_texts",
    schema: rowSchema(materialsTables.material_pdf_texts, {
      page: z.int().min(1).max(textPagesMax),
      markdown: z.string().max(pageTextCharactersMax),
    }),
    max: textPagesMax,
    owners: ["file"],
    ownerOf: (row) => row.material_id,
    nameOf: (row) => String(row.page),
  },
  async write({ tx, newIdOf }, rows) {
    for (const row of rows) await putText(tx, { ...row, material_id: newIdOf(row.material_id), version: 1 });
  },
});

const prerequisites = part({
  choice: "materials",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("material_prerequisites")
      .innerJoin("materials", "materials.id", "material_prerequisites.material_id")
      .selectAll("material_prerequisites")
      .select("materials.title as title")
      .where("material_id", "in", ofThere(db, courseId))
      .orderBy("material_id")
      .orderBy("required_id")
      .execute(),
  idOf: () => null,
  notes: ({ required_id, title }, isCopied) =>
    isCopied(required_id) ? [] : [{ kind: "prerequisite_dropped", title }],
  portable: portablePrerequisites,
  async write({ tx, courseId, newIdOf, newIdIfCopied }, rows) {
    for (const { material_id, kind, required_id } of rows) {
      const required = newIdIfCopied(required_id);
      // It may be a solution, so it must not appear without its lock.
      if (required === null)
        await tx.updateTable("materials").set(draftColumns).where("id", "=", newIdOf(material_id)).execute();
      else
        await tx
          .insertInto("material_prerequisites")
          .values({ material_id: newIdOf(material_id), kind, required_id: required, course_id: courseId })
          .execute();
    }
  },
});

/** Which groups a material is for. Without this it would be open to everyone. */
const groupsOfMaterials = part({
  choice: "materials",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("material_groups")
      .selectAll()
      .where("material_id", "in", ofThere(db, courseId))
      .orderBy("material_id")
      .orderBy("group_id")
      .execute(),
  idOf: () => null,
  portable: portableGroups,
  async write({ tx, courseId, newIdOf }, rows) {
    for (const { material_id, group_id } of rows)
      await tx
        .insertInto("material_groups")
        .values({ material_id: newIdOf(material_id), group_id: newIdOf(group_id), course_id: courseId })
        .execute();
  },
});

export const materialsLife = courseLifeFor<MaterialsTables>()({
  parts: [materialRows, images, captions, pdfTexts, prerequisites, groupsOfMaterials],
  async purge({ tx, blobs }, courseId) {
    const row = await tx
      .selectFrom("materials")
      .select("id")
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (row === undefined) return false;
    // Each revision can have hundreds of texts, so each gets a step of its own.
    const texts = await tx
      .selectFrom("material_pdf_texts")
      .select(["material_id", "file_hash"])
      .where("material_id", "=", row.id)
      .limit(1)
      .executeTakeFirst();
    if (texts !== undefined) {
      await tx
        .deleteFrom("material_pdf_texts")
        .where((each) => each.and(texts))
        .execute();
      return true;
    }
    // Revisions, images, captions and rules have limits, so one material has a few hundred rows at most.
    await releaseFiles({ tx, blobs }, row.id);
    for (const table of [
      "material_revisions",
      "material_page_texts",
      "material_page_drafts",
      "material_page_images",
      "material_captions",
    ] as const)
      await tx.deleteFrom(table).where("material_id", "=", row.id).execute();
    await dropTranscript(tx, row.id);
    await tx.deleteFrom("materials").where("id", "=", row.id).execute();
    return true;
  },
  async bytes(db, courseIds) {
    const found = await bytesByCourse(db, courseIds);
    return new Map([...found].map(([courseId, taught]) => [courseId, { taught, submitted: 0 }]));
  },
});

type Tx = Step<MaterialsTables>["tx"];

export const materialsOfGroupSet = groupSetUses({
  kind: "material",
  async using(database, { courseId, groupIds }) {
    if (groupIds.length === 0) return [];
    return tablesOf<MaterialsTables>(database)
      .selectFrom("material_groups")
      .innerJoin("materials", "materials.id", "material_groups.material_id")
      .select(["materials.id as id", "materials.title as title"])
      .distinct()
      .where("material_groups.course_id", "=", courseId)
      .where("material_groups.group_id", "in", groupIds)
      .where("materials.removed_at", "is", null)
      .orderBy("materials.id")
      .execute();
  },
});
