/** Updates a material's row and sends events when its dates or publication change, or when a date has come. */
import type { CommandContext } from "#kernel/declare/operation.ts";
import { materialPublished, materialReleased, materialUnpublished } from "../events.ts";
import { datesOf } from "../material/materials.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";
import { type Dates, isReleasedAt, releaseDueAt, stateAt } from "./release.ts";

type PublicationColumns = Pick<
  MaterialsTable,
  "published" | "publish_at" | "available_from" | "available_until" | "release_due_at" | "released_at"
>;

export interface Publication {
  readonly changes: PublicationColumns;
  readonly isPublishedNow: boolean;
  readonly isUnpublishedNow: boolean;
  readonly isReleasedNow: boolean;
}

/** The columns of `row` for these dates at this moment, and what has just changed. */
export function publicationOf(row: PublicationColumns, dates: Dates, now: number): Publication {
  const published = stateAt(dates, now) === "published";
  const settled = { ...dates, published, publishAt: dates.publishAt ?? (published ? row.publish_at : null) };
  const released = isReleasedAt(settled, now);
  // A row that is open and has no release waiting needs none.
  const wasReleased =
    row.released_at !== null || (row.release_due_at === null && isReleasedAt(datesOf(row), now));
  return {
    changes: {
      published,
      publish_at: settled.publishAt,
      available_from: dates.availableFrom,
      available_until: dates.availableUntil,
      release_due_at: releaseDueAt(settled, released, now),
      released_at: released ? (row.released_at ?? now) : null,
    },
    isPublishedNow: published && !row.published,
    isUnpublishedNow: !published && row.published,
    isReleasedNow: released && !wasReleased,
  };
}

/** Sends the events for what has changed. */
export function sayPublication(
  emit: CommandContext<MaterialsTables, unknown, unknown>["emit"],
  row: Pick<MaterialsTable, "id" | "course_id">,
  publication: Publication,
): void {
  const facts = { materialId: row.id, courseId: row.course_id };
  if (publication.isPublishedNow) emit(materialPublished, facts);
  if (publication.isUnpublishedNow) emit(materialUnpublished, facts);
  if (publication.isReleasedNow) emit(materialReleased, facts);
}
