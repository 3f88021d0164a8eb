/** Checks the rows that an item of a package has. Nothing in them is trusted, because anyone can write the file. */
import { uuidPattern } from "#base/ids.ts";
import type { JsonObject } from "#base/json.ts";
import { anyCourseId, type CarriedRow, filesIn, type TravelingPart } from "../carried-rows.ts";
import { keyOfId } from "../formats/found-item.ts";
import { itemRowsLengthMax, itemRowsMax } from "../schema.ts";
import type { ReceivedItem, ReceivedPackage } from "./receive-package.ts";

export interface CheckedRows {
  /** The rows that can be written, in the order of their parts. */
  readonly rows: readonly CarriedRow[];
  /** The ids that its details have in the package. */
  readonly detailIds: ReadonlySet<string>;
  /** Why others can't be written. */
  readonly problems: readonly string[];
}

/** A row that can't be imported. The message is a sentence for the preview. */
class UnusableRow extends Error {}

/**
 * Keeps the rows that fit their part's schema and limits, belong to this item, and only name files of the package.
 * `keys` are those of all its items.
 */
export function checkRows(
  item: ReceivedItem,
  parts: ReadonlyMap<string, TravelingPart>,
  { files, keys }: Pick<ReceivedPackage, "files"> & { readonly keys: ReadonlySet<string> },
): CheckedRows {
  const rows: CarriedRow[] = [];
  const detailIds = new Set<string>();
  if (item.rows.length > itemRowsMax || JSON.stringify(item.rows).length > itemRowsLengthMax)
    return { rows, detailIds, problems: ["It's too large."] };
  const byPart = Map.groupBy(item.rows, ({ part }) => part);
  const problems = new Set<string>();
  if (byPart.keys().some((name) => !parts.has(name)))
    problems.add("It has settings that this version of Lyceum doesn't know.");

  function requireOwn({ portable, idOf }: TravelingPart, row: JsonObject, isFirst: boolean): void {
    const id = idOf(row as never);
    const isItem = (other: string) => uuidPattern.test(other) && keyOfId(other) === item.key;
    const foreign = new UnusableRow("It has settings that belong to something else.");
    if (id === anyCourseId) throw foreign;
    if (!("ownerOf" in portable)) {
      if (portable.name !== item.kind || (id !== null && !(isItem(id) && isFirst))) throw foreign;
      return;
    }
    const ownerId = portable.ownerOf(row);
    if (ownerId === null) throw foreign;
    const isOwn =
      portable.owners === "any"
        ? isItem(ownerId) || detailIds.has(ownerId)
        : isItem(ownerId) && portable.owners.includes(item.kind);
    if (!isOwn) throw foreign;
    const requiredId = portable.requiredIdOf?.(row);
    if (requiredId !== undefined && !keys.has(keyOfId(requiredId)))
      throw new UnusableRow("It opens after something that isn't in the package.");
    if (id === null || portable.complete !== undefined) return;
    if (!uuidPattern.test(id) || isItem(id) || detailIds.has(id)) throw foreign;
    detailIds.add(id);
  }

  for (const [name, part] of parts) {
    const names = new Set<string | null>();
    for (const given of byPart.get(name) ?? [])
      try {
        if (names.size >= part.portable.max) throw new UnusableRow("It has more parts than Lyceum allows.");
        const row = parsed(part, given.row, files);
        const rowName = part.portable.nameOf?.(row) ?? part.idOf(row as never);
        if (names.has(rowName)) throw new UnusableRow("It has one of its parts twice.");
        requireOwn(part, row, names.size === 0);
        names.add(rowName);
        rows.push({ part: name, row });
      } catch (error) {
        if (!(error instanceof UnusableRow)) throw error;
        problems.add(error.message);
      }
  }
  return { rows, detailIds, problems: [...problems] };
}

/**
 * Validates a row. Its files must be in the package, so that knowing the hash of someone else's file gives no access to it. The
 * server's own values replace each file's size and type.
 */
function parsed({ portable }: TravelingPart, given: JsonObject, files: ReceivedPackage["files"]): JsonObject {
  for (const file of filesIn(given)) {
    const stored = files.get(String(file.sha256));
    if (stored === undefined) throw new UnusableRow("One of its files is missing from the package.");
    Object.assign(file, { sha256: stored.sha256, bytes: stored.bytes, media_type: stored.mediaType });
  }
  const { data, error } = portable.schema.safeParse(given);
  if (error !== undefined) throw new UnusableRow(`Lyceum can't store it. ${error.issues[0]?.message}`);
  return data as JsonObject;
}
