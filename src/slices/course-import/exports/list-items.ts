/** Lists what an export has: the slices' portable content, and the rows of a copy's parts, each with its item. */
import { hash } from "node:crypto";
import type { JsonObject } from "#base/json.ts";
import {
  emptyPortableItem,
  type PortableItem,
  type PortableKindName,
  portableContent,
} from "#contributions/portable.ts";
import type { Database } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { activityPositions } from "#slices/activities/api.ts";
import { courseImageExporter } from "#slices/courses/api.ts";
import { anyCourseId, type CarriedRow, carriedOf, travelingParts } from "../carried-rows.ts";

export interface ExportedItem extends PortableItem {
  readonly kind: PortableKindName;
  /** Its place in its module. Undefined if the outline doesn't have it. */
  readonly order: number | undefined;
  readonly rows: readonly CarriedRow[];
}

type ListedItem = PortableItem & {
  readonly kind: PortableKindName;
  readonly order?: number;
  readonly rows: CarriedRow[];
};

/**
 * Everything to export. A detail whose item isn't exported is left out with it. Most rows are only for instructors, as only
 * they can copy a course: rows have solutions, and what belongs to every section. Rows also say who may see an item and
 * when, so everything in a teaching assistant's export is a draft.
 */
export async function listItems(
  db: Database,
  slices: readonly Slice[],
  { courseId, isInstructor }: { readonly courseId: string; readonly isInstructor: boolean },
): Promise<ExportedItem[]> {
  const listed = await gather(portableContent.of(slices), async ({ kind, list }) =>
    ((await list?.(db as never, courseId)) ?? []).map((item): ListedItem => ({ ...item, kind, rows: [] })),
  );
  const items = new Map(listed.map((item) => [item.id, item]));
  const details: (CarriedRow & { readonly id: string | null; readonly ownerId: string })[] = [];
  const parts = travelingParts(slices);
  const forNamedStudents: string[] = [];
  for (const [name, part] of parts) {
    const { portable } = part;
    const isGiven = isInstructor || "isForAssistants" in portable;
    if (!isGiven && !("isForNamedStudents" in portable)) continue;
    for (const stored of await part.read({ db: db as never, courseId, slices })) {
      if (portable.isExported?.(stored as never) === false) continue;
      const row: JsonObject = carriedOf(part, stored);
      const id = part.idOf(row as never);
      if ("ownerOf" in portable) {
        const ownerId = portable.ownerOf(row);
        if (ownerId === null) continue;
        if (portable.isForNamedStudents?.(row)) forNamedStudents.push(ownerId);
        if (isGiven) details.push({ part: name, row, id, ownerId });
        continue;
      }
      // Settings have no id, so their key is made from their name.
      const itemId = id ?? hash("sha256", name).slice(0, 32);
      const item = items.get(itemId) ?? newItem(itemId, name as PortableKindName, portable.titleOf(row));
      items.set(itemId, item);
      item.rows.push({ part: name, row });
    }
  }
  // Work for named students can be exported, because it arrives assigned to no one. An announcement or a discussion for them is
  // about them, so it's left out.
  for (const id of forNamedStudents) {
    const kind = items.get(id)?.kind ?? "";
    if (kind === "discussion" || "hasNoDrafts" in (parts.get(kind)?.portable ?? {})) items.delete(id);
  }
  const ownerIds = new Map(details.map(({ id, ownerId }) => [id, ownerId]));
  for (const { part, row, ownerId } of details)
    (items.get(ownerId) ?? items.get(ownerIds.get(ownerId) ?? ownerId))?.rows.push({ part, row });

  const positions = await activityPositions(db, courseId);
  const withImages = await courseImageExporter(db, courseId);
  // The other school has another address, so links within the course lose theirs.
  const ownAddress = new RegExp(`(?<=\\]\\()https?://[^/\\s)]+(?=/courses/${courseId})`, "g");
  return [...items.values()].map((item) => {
    const position = positions.get(item.id);
    const json = JSON.stringify(item.rows).replaceAll(ownAddress, "").replaceAll(courseId, anyCourseId);
    const { text, images } = withImages(json);
    return {
      ...item,
      isPublished: item.isPublished && isInstructor,
      order: item.order ?? position?.order,
      moduleId: item.moduleId ?? (position?.moduleId || null),
      images: [...new Map([...item.images, ...images].map((image) => [image.sha256, image])).values()],
      rows: JSON.parse(text),
    };
  });
}

function newItem(id: string, kind: PortableKindName, title: string): ListedItem {
  return { ...emptyPortableItem, id, kind, title, isPublished: true, rows: [] };
}
