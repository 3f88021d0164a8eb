/** How headings, and the places of modules under them, travel in Lyceum's own export. */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import type { PortablePart } from "#kernel/imports/portable-part.ts";
import { rowSchema } from "#kernel/schema/row-schema.ts";
import { outlineChanged } from "../events.ts";
import { headingsMax, headingTitleField } from "../schema.ts";
import {
  type CourseHeadingsTable,
  type CourseModulesTable,
  type CoursesTables,
  coursesTables,
} from "../tables.ts";
import { lastModulePosition } from "./outline-order.ts";

const headingsOf = (db: Kysely<CoursesTables>, courseId: string) =>
  db.selectFrom("course_headings").selectAll().where("course_id", "=", courseId);

export const portableHeadings: PortablePart<CoursesTables, CourseHeadingsTable, CourseHeadingsTable> = {
  name: "heading",
  schema: rowSchema(coursesTables.course_headings, { title: headingTitleField }),
  max: headingsMax,
  titleOf: (row) => row.title,
  async adapt({ tx, courseId, mayPublish }, row) {
    const positions = (await headingsOf(tx, courseId).execute()).map(({ position }) => position);
    return { ...row, published: row.published && mayPublish, position: Math.max(0, ...positions) + 1 };
  },
  async remove({ tx, emit, courseId }, id) {
    const modules = tx.selectFrom("course_modules").select("id").where("course_id", "=", courseId);
    if (await modules.where("heading_id", "=", id).where("removed_at", "is", null).executeTakeFirst())
      throw new Refusal("failed_precondition", "It has other things in it.");
    // A removed module can be restored, and then needs a place.
    await tx
      .updateTable("course_modules")
      .set({ heading_id: null })
      .where("course_id", "=", courseId)
      .where("heading_id", "=", id)
      .execute();
    await tx.deleteFrom("course_headings").where("id", "=", id).execute();
    emit(outlineChanged, { courseId });
  },
};

type ModulePlace = Pick<CourseModulesTable, "id" | "heading_id" | "published">;

export const portableModulePlaces: PortablePart<CoursesTables, CourseModulesTable, ModulePlace> = {
  name: "module_settings",
  schema: rowSchema(coursesTables.course_modules, {}).pick({ id: true, heading_id: true, published: true }),
  max: 1,
  owners: ["module"],
  ownerOf: (row) => row.id,
  isExported: (row) => row.heading_id !== null,
  async complete({ tx, courseId, mayPublish }, { id, heading_id, published }) {
    const heading = await headingsOf(tx, courseId).where("id", "=", heading_id).executeTakeFirst();
    if (heading === undefined) return;
    const position = (await lastModulePosition(tx, courseId, heading.id)) + 1;
    // A module under an unpublished heading was imported as a draft. Restore its `published` flag only if the heading still hides it.
    const isHidden = !heading.published && mayPublish;
    await tx
      .updateTable("course_modules")
      .set({ heading_id, position, ...(isHidden && { published }) })
      .where("id", "=", id)
      .execute();
  },
};
