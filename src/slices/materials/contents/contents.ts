/** The order of a course's contents. Materials and assignments share the places of a module. */

import type { Kysely } from "kysely";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { activitiesIn, setActivity } from "#slices/activities/api.ts";
import { moduleOf } from "#slices/courses/api.ts";
import { moduleItemsMax } from "../schema.ts";
import type { MaterialsTables } from "../tables.ts";
import { placeBefore, placeStep } from "./places.ts";

type Db = Kysely<MaterialsTables>;

export interface PlacedItem {
  readonly kind: "material" | "assignment";
  readonly id: string;
  readonly place: number;
}

/** The module's id as in the rows, empty for the general contents. Refuses a module of another course. */
export async function requireModule(db: Db, courseId: string, moduleId: string | null): Promise<string> {
  if (moduleId === null) return "";
  const found = await moduleOf(db, moduleId);
  if (found === null || found.courseId !== courseId || found.isRemoved)
    throw invalidField("moduleId", "This course doesn't have this module.");
  return moduleId;
}

/** The place after the last item of a module. Refuses if the module is full. */
export async function requireRoom(db: Db, courseId: string, moduleId: string): Promise<number> {
  const items = await itemsOf(db, courseId, moduleId);
  if (items.length >= moduleItemsMax) throw moduleFull();
  return (items.at(-1)?.place ?? 0) + placeStep;
}

/** Everything in a module in order, without removed items. */
export async function itemsOf(db: Db, courseId: string, moduleId: string): Promise<PlacedItem[]> {
  const materials = await db
    .selectFrom("materials")
    .select(["id", "place"])
    .where("course_id", "=", courseId)
    .where("module_id", "=", moduleId)
    .where("removed_at", "is", null)
    .execute();
  const assignments = (await activitiesIn(db, [courseId])).filter((row) => row.module_id === moduleId);
  const items: PlacedItem[] = [
    ...materials.map((row) => ({ kind: "material", ...row }) as const),
    ...assignments.map((row) => ({ kind: "assignment", id: row.id, place: row.place }) as const),
  ];
  return items.sort((one, other) => one.place - other.place || (one.id < other.id ? -1 : 1));
}

/** Where an item goes: before another one, or to the end of the module. */
export interface Destination {
  readonly courseId: string;
  readonly moduleId: string;
  /** The material or assignment that comes after it. Null for the end. */
  readonly beforeId: string | null;
}

/** Makes room for an item and returns its place. Other rows only change if there is no room. */
export async function makeRoom(
  tx: Db,
  item: Pick<PlacedItem, "id">,
  { courseId, moduleId, beforeId }: Destination,
): Promise<number> {
  const others = (await itemsOf(tx, courseId, moduleId)).filter(({ id }) => id !== item.id);
  if (others.length >= moduleItemsMax) throw moduleFull();
  const found = others.findIndex(({ id }) => id === beforeId);
  if (beforeId !== null && found === -1)
    throw invalidField("beforeId", "This item is no longer in the module. Reload to see the changes.");
  const { place, moved } = placeBefore(
    others.map((each) => each.place),
    beforeId === null ? others.length : found,
  );
  for (const [index, to] of moved) {
    const neighbour = others[index];
    if (neighbour?.kind === "material")
      await tx.updateTable("materials").set({ place: to }).where("id", "=", neighbour.id).execute();
    else if (neighbour !== undefined) await setActivity(tx, neighbour.id, { place: to });
  }
  return place;
}

function moduleFull(): Refusal {
  return new Refusal(
    "module_full",
    `A module can have at most ${moduleItemsMax} items. Create another module.`,
  );
}
