/** Decides for the preview what becomes of the rows of a package's items. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { lookUp } from "#base/look-up.ts";
import { kindsOf } from "#slices/activities/api.ts";
import { travelingParts } from "../carried-rows.ts";
import type { PlannedRows } from "../stored-values.ts";
import { type CheckedRows, checkRows } from "./check-rows.ts";
import { loadPresent } from "./content-kinds.ts";
import type { Targets } from "./fit-item.ts";
import { withNewIds } from "./new-ids.ts";
import type { Context, ReceivedItem, ReceivedPackage } from "./receive-package.ts";

/**
 * Checks all rows, and returns them by their item's key. An item that is a row itself is refused if that row is, and
 * counts as present if the course has one of its name.
 */
export async function checkAllRows(
  { services, read, row: { course_id } }: Context,
  { items, files }: ReceivedPackage,
): Promise<Map<string, CheckedRows>> {
  const parts = travelingParts(services.slices);
  const present = new Map<string, Awaited<ReturnType<typeof loadPresent>>>();
  const checked = new Map<string, CheckedRows>();
  const keys = new Set(items.map(({ key }) => key));
  for (const item of items) {
    if (item.rows.length > 0) await nextTurn();
    const own = checkRows(item, parts, { files, keys });
    checked.set(item.key, own);
    const part = parts.get(item.kind);
    if (part === undefined || item.earlier !== undefined || item.isRefused) continue;
    const first = own.rows.find((each) => each.part === item.kind);
    if (first === undefined) {
      Object.assign(item, { isRefused: true, notes: [own.problems[0] ?? "It's empty."] });
      continue;
    }
    const inCourse = present.get(item.kind) ?? (await read((db) => loadPresent(db, course_id, part)));
    present.set(item.kind, inCourse);
    const twin = inCourse.twinOf(first.row);
    if (twin !== undefined) item.earlier = { id: twin.id ?? course_id, fingerprint: null };
  }
  return checked;
}

/** Returns a function that plans the rows of a new item, and adds what it loses to `notes`. */
export function rowPlanner(
  { row, services }: Context,
  targets: Targets,
  items: readonly ReceivedItem[],
  checked: ReadonlyMap<string, CheckedRows>,
) {
  const madeHere = new Set(items.flatMap(({ key, earlier }) => (earlier?.fingerprint === null ? key : [])));
  const renamed = withNewIds(row.course_id, targets, checked, madeHere, travelingParts(services.slices));
  // What the course already has stays as it is, so it isn't linked to new items, even if the package says so.
  const unlinkedTitles = new Map(
    items.flatMap(({ key, earlier, title }) => {
      const own = earlier && checked.get(key);
      return Object.values(own ? renamed(key, own).itemIds : {}).map((id) => [id, title] as const);
    }),
  );
  const kindsOfWork = kindsOf(services.slices);
  return ({ key, kind }: ReceivedItem, notes: string[]): PlannedRows | null => {
    const own = checked.get(key);
    if (own === undefined || own.rows.length + own.problems.length === 0) return null;
    const { hasLost, ...planned } = renamed(key, own);
    // The missing rows may have restricted students' access, so the item is flagged as incomplete.
    const isIncomplete = hasLost || own.problems.length > 0;
    if (isIncomplete) notes.push(incompleteNote, ...own.problems);
    // For example, a problem sheet that isn't linked to its homework would show the solutions.
    const unlinked = kindsOfWork.has(kind) ? lookUp(unlinkedTitles, targets.get(key)?.id) : undefined;
    if (unlinked !== undefined)
      notes.push(
        `It's a draft, because “${unlinked}” is already in the course and isn't linked to it as in the original. Before you publish it, check that no solutions are open.`,
      );
    return { ...planned, isIncomplete: isIncomplete || unlinked !== undefined };
  };
}

export const incompleteNote = "Some of its settings can't be imported, so it isn't published.";
