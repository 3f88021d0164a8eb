/** Sorts a course's materials and activities into its outline, and works out where moves lead. Pure functions. */
import type { Material, Outline } from "../../../client/contract.ts";

export type Module = Outline["modules"][number];

/** A material, or an activity such as an assignment. */
export interface ContentsItem {
  readonly id: string;
  /** `material`, or the kind of the activity. */
  readonly kind: string;
  readonly moduleId: string | null;
  readonly order: number;
  readonly title: string;
  readonly path: string;
  readonly isPublished: boolean;
  /** False for work that can't be a draft. */
  readonly canPublish: boolean;
  /** Null for activities. */
  readonly material: Material | null;
}

export interface ContentsGroup {
  /** Null for items outside all modules, which come first. */
  readonly module: Module | null;
  readonly items: readonly ContentsItem[];
}

export interface ContentsPart {
  /** Null for modules outside all headings. */
  readonly heading: Outline["headings"][number] | null;
  readonly groups: readonly ContentsGroup[];
}

/** A position in the contents: before an item, or at the end of the module if `beforeId` is null. */
export interface Position {
  readonly moduleId: string | null;
  readonly beforeId: string | null;
}

/** Items of a removed module appear outside all modules, so that nothing is lost. */
export function contentsOf(outline: Outline, items: readonly ContentsItem[]): ContentsPart[] {
  const modules = [...outline.modules, ...outline.headings.flatMap((heading) => heading.modules)];
  const known = new Set<string | null>(modules.map(({ moduleId }) => moduleId));
  const byModule = Map.groupBy(
    items.toSorted((one, other) => one.order - other.order || (one.id < other.id ? -1 : 1)),
    ({ moduleId }) => (known.has(moduleId) ? moduleId : null),
  );
  const groupOf = (module: Module | null): ContentsGroup => ({
    module,
    items: byModule.get(module?.moduleId ?? null) ?? [],
  });
  return [
    { heading: null, groups: [null, ...outline.modules].map(groupOf) },
    ...outline.headings.map((heading) => ({ heading, groups: heading.modules.map(groupOf) })),
  ];
}

/** The modules that students see. They also see the items outside all modules, whose module is null. */
export function shownModuleIds({ modules, headings }: Outline): Set<string | null> {
  const isPublished = ({ state }: Pick<Module, "state">) => state !== "draft";
  const underHeadings = headings.filter(isPublished).flatMap((heading) => heading.modules);
  return new Set([
    null,
    ...[...modules, ...underHeadings].filter(isPublished).map(({ moduleId }) => moduleId),
  ]);
}

function positionAt({ module, items }: ContentsGroup, index: number): Position {
  return { moduleId: module?.moduleId ?? null, beforeId: items[index]?.id ?? null };
}

/** Where each item is now, to undo a move. Putting them back in reverse order restores the contents. */
export function positionsOf(groups: readonly ContentsGroup[]): Map<string, Position> {
  return new Map(groups.flatMap((group) => group.items.map(({ id }, at) => [id, positionAt(group, at + 1)])));
}

/** The same position without naming an item that is moving itself. */
export function positionAmongOthers(
  groups: readonly ContentsGroup[],
  movingIds: readonly string[],
  { moduleId, beforeId }: Position,
): Position {
  const positions = positionsOf(groups);
  let id = beforeId;
  while (id !== null && movingIds.includes(id)) id = positions.get(id)?.beforeId ?? null;
  return { moduleId, beforeId: id };
}

/** Where an item goes with one step, which can be into the next module. Null at either end of the course. */
export function stepOf(
  groups: readonly ContentsGroup[],
  id: string,
  direction: "up" | "down",
): Position | null {
  const groupAt = groups.findIndex(({ items }) => items.some((item) => item.id === id));
  const group = groups[groupAt];
  if (group === undefined) return null;
  const at = group.items.findIndex((item) => item.id === id);
  if (direction === "up" && at > 0) return positionAt(group, at - 1);
  if (direction === "down" && at < group.items.length - 1) return positionAt(group, at + 2);
  const neighbor = groups[groupAt + (direction === "up" ? -1 : 1)];
  return neighbor === undefined ? null : positionAt(neighbor, direction === "up" ? neighbor.items.length : 0);
}
