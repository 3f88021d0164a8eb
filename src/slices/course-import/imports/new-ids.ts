/** Replaces every id in the rows of a package, so that none can name a person or a row of another course. */
import { hash } from "node:crypto";
import type { JsonValue } from "#base/json.ts";
import { anyCourseId, type CarriedRow, type TravelingPart } from "../carried-rows.ts";
import { keyOfId } from "../formats/found-item.ts";
import type { PlannedRows } from "../stored-values.ts";
import type { CheckedRows } from "./check-rows.ts";
import type { Targets } from "./fit-item.ts";

const uuid = /[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}/g;
/** Texts and web addresses are never looked up as ids, and may have those of other systems, such as a video's. */
const textOrAddress = /\s|^https?:\/\/|\]\(/;

/**
 * Returns a function that gives an item's rows their ids in this course. `checked` has the rows of all items by key,
 * including items that are refused or that the course already has. `madeHere` has the keys of items that the course got without an
 * import, such as a group set of the same name. Their detail rows have different ids, so a reference to such a row is lost.
 */
export function withNewIds(
  courseId: string,
  targets: Targets,
  checked: ReadonlyMap<string, CheckedRows>,
  madeHere: ReadonlySet<string>,
  parts: ReadonlyMap<string, TravelingPart>,
) {
  const ownerKeys = new Map(
    [...checked].flatMap(([key, { detailIds }]) => [...detailIds].map((id) => [id, key] as const)),
  );
  return (
    key: string,
    { rows, detailIds }: CheckedRows,
  ): Omit<PlannedRows, "isIncomplete"> & { hasLost: boolean } => {
    const itemIds: Record<string, string> = {};
    let hasLost = false;

    function newIdOf(id: string, isInText: boolean): string {
      if (id === anyCourseId) return courseId;
      const isItem = !detailIds.has(id) && checked.has(keyOfId(id));
      const ownerKey = isItem ? keyOfId(id) : detailIds.has(id) ? key : ownerKeys.get(id);
      const owner =
        ownerKey === undefined || (!isItem && madeHere.has(ownerKey)) ? undefined : targets.get(ownerKey);
      if (owner === undefined) {
        if (isInText) return id;
        hasLost ||= ownerKey !== undefined;
        return derivedId(id, courseId);
      }
      const newId = isItem ? owner.id : derivedId(id, owner.id);
      if (!isInText) itemIds[newId] = owner.id;
      return newId;
    }

    function rename(text: string): string {
      const isInText = textOrAddress.test(text);
      return text.replaceAll(uuid, (id) => newIdOf(id, isInText)).toWellFormed();
    }

    const renamed = rows.map(({ part, row }) => ({
      part,
      row: withTexts(row, rename, parts.get(part)?.portable.literalFields ?? []),
    }));
    return { rows: renamed as CarriedRow[], itemIds, hasLost };
  };
}

/**
 * The new id starts like the old one, so rows keep their order. The rest is a hash, which no one can make match another row's id, and which is
 * the same in a later import, so that a new material finds the group that came with an earlier one.
 */
function derivedId(id: string, salt: string): string {
  const digest = hash("sha256", `${salt}:${id}`);
  return `${id.slice(0, 20)}${digest.slice(0, 3)}-${digest.slice(3, 15)}`;
}

const wellFormed = (text: string) => text.toWellFormed();

function withTexts(
  value: JsonValue | undefined,
  change: (text: string) => string,
  literalFields: readonly string[],
): JsonValue {
  if (typeof value === "string") return change(value);
  if (typeof value !== "object" || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map((each) => withTexts(each, change, literalFields));
  return Object.fromEntries(
    Object.entries(value).map(([name, each]) => [
      change(name),
      withTexts(each, literalFields.includes(name) ? wellFormed : change, literalFields),
    ]),
  );
}
