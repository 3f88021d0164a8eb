/** Modules in imports and exports. Headings are left out, because most systems have only one level. */
import { emptyPortableItem, portableKindFor } from "#contributions/portable.ts";
import { outlineChanged } from "../events.ts";
import { summaryLengthMax } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import { addModule } from "./create-module.ts";
import { outlineOf } from "./outline.ts";
import { moduleRows } from "./outline-policy.ts";

export const portableModules = portableKindFor<CoursesTables>()({
  kind: "module",
  textLengthMax: summaryLengthMax,
  path: ({ courseId }) => `/courses/${courseId}`,
  async add(step, { id, title, text, isPublished }) {
    const module = { courseId: step.courseId, headingId: null, title, summary: text, published: isPublished };
    await addModule(step, id, module);
  },
  async remove(step, id) {
    const { tx, now, emit, courseId } = step;
    const row = await tx.selectFrom("course_modules").selectAll().where("id", "=", id).executeTakeFirst();
    if (row?.removed_at !== null) return;
    await moduleRows.update(step, row, { removed_at: now });
    emit(outlineChanged, { courseId });
  },
  existing: (db, courseId) =>
    db
      .selectFrom("course_modules")
      .select("id")
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .execute(),
  async list(db, courseId) {
    const { modules, headings } = await outlineOf(db, courseId, { drafts: true });
    return [{ modules, state: "published" }, ...headings].flatMap((heading) =>
      heading.modules.map(({ moduleId, title, summary, state }) => ({
        ...emptyPortableItem,
        id: moduleId,
        title,
        text: summary,
        isPublished: state === "published" && heading.state === "published",
      })),
    );
  },
});
