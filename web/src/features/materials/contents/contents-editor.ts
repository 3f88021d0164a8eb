/** What instructors can do with the items of a course, one at a time or several together. */
import { useEffect, useRef, useState } from "react";
import { command } from "../../../client/client.ts";
import type { Material } from "../../../client/contract.ts";
import { refresh } from "../../../client/data.ts";
import { askIfSignedOut } from "../../../client/session.ts";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";
import {
  type ContentsItem,
  type Position,
  positionAmongOthers,
  positionsOf,
  shownModuleIds,
  stepOf,
} from "./contents-order.ts";
import { moveItem, publishItems, removeItem, restoreItem } from "./item-commands.ts";
import type { Contents } from "./use-contents.ts";
import "../messages.ts";

/** The element that tells screen readers the keys of a handle. */
export const keysHintId = "contents-keys";

export type OpenDialog =
  | { readonly about: "edit" | "release" | "history" | "captions"; readonly material: Material }
  | { readonly about: "publish"; readonly drafts: readonly Material[] }
  | { readonly about: "move"; readonly ids: readonly string[] }
  | { readonly about: "page" | "link" | "activity" | "assignment"; readonly moduleId: string | null }
  | { readonly about: "module" | "heading" | "download" | "folder" };

/** The page as it was last drawn. */
export interface EditedPage {
  readonly contents: Contents;
  readonly selectedIds: ReadonlySet<string>;
  readonly setSelectedIds: (ids: ReadonlySet<string>) => void;
  readonly openDialog: (dialog: OpenDialog) => void;
  readonly isExpanded: (moduleId: string | null) => boolean;
  readonly expand: (moduleId: string | null) => void;
}

/** The editor stays the same object while the page changes, so that a change only redraws the rows that it affects. */
export class ContentsEditor {
  readonly courseId: string;
  readonly #page: () => EditedPage;
  #lastSelectedId = "";
  #isStepping = false;

  constructor(courseId: string, page: () => EditedPage) {
    this.courseId = courseId;
    this.#page = page;
  }

  open(dialog: OpenDialog): void {
    this.#page().openDialog(dialog);
  }

  /** With `isRange`, this includes everything since the last item that was selected, except in closed modules. */
  select(id: string, isSelected: boolean, isRange: boolean): void {
    const { contents, selectedIds, setSelectedIds, isExpanded } = this.#page();
    const ids = contents.groups
      .filter(({ module }) => isExpanded(module?.moduleId ?? null))
      .flatMap(({ items }) => items.map((item) => item.id));
    const to = ids.indexOf(id);
    const from = isRange && ids.includes(this.#lastSelectedId) ? ids.indexOf(this.#lastSelectedId) : to;
    const range = new Set(ids.slice(Math.min(from, to), Math.max(from, to) + 1));
    setSelectedIds(isSelected ? selectedIds.union(range) : selectedIds.difference(range));
    this.#lastSelectedId = id;
  }

  /** What moves if people drag this item: the whole selection, if it is part of it. */
  draggedWith(id: string): string[] {
    const { selectedIds } = this.#page();
    return selectedIds.has(id) ? [...selectedIds] : [id];
  }

  async move(ids: readonly string[], wanted: Position): Promise<void> {
    const { contents, expand } = this.#page();
    const to = positionAmongOthers(contents.groups, ids, wanted);
    const items = this.#itemsOf(ids);
    const undo = this.#undoWith(items, moveItem);
    const revealed = this.#revealedBy(items, to.moduleId);
    const canUndo = revealed.every((item) => this.#hasModule(item));
    expand(to.moduleId);
    const isDone = await attempt(async () => {
      for (const item of items) await moveItem(this.courseId, item, to);
    });
    const message = revealed.length > 0 ? "materials.movedAndShown" : "materials.moved";
    if (isDone) toast(text(message, named(items)), canUndo ? undo : undefined);
  }

  /** Keys repeat faster than the page changes, so a step is skipped while another one is on its way. */
  async step(id: string, direction: "up" | "down"): Promise<void> {
    const to = stepOf(this.#page().contents.groups, id, direction);
    if (to === null || this.#isStepping) return;
    // A keyboard move never takes an item to where students would see it, because one key press too many could reveal an exam.
    const revealed = this.#revealedBy(this.#itemsOf([id]), to.moduleId);
    if (revealed.length > 0) return toast(text("materials.stepWouldShow", named(revealed)));
    this.#isStepping = true;
    await this.move([id], to);
    this.#isStepping = false;
  }

  /** Among several items, scheduled ones keep their dates: they are often solutions. */
  async publish(ids: readonly string[], published: boolean): Promise<void> {
    const others = this.#itemsOf(ids).filter(({ isPublished }) => isPublished !== published);
    const scheduled = others.filter(({ material }) => ids.length > 1 && material?.state === "scheduled");
    const items = others.filter((item) => !scheduled.includes(item));
    const isDone = await attempt(() => publishItems(this.courseId, items, published));
    const messages = [
      items.length > 0 && text(published ? "materials.published" : "materials.unpublished", named(items)),
      scheduled.length > 0 && text("materials.staysScheduled", named(scheduled)),
    ].filter(Boolean);
    if (isDone && messages.length > 0) toast(messages.join(" · "));
  }

  async toggleSyllabus({ materialId, version, title, isSyllabus }: Material): Promise<void> {
    const input = { materialId, version, isSyllabus: !isSyllabus };
    if (await attempt(() => command("materials.updateMaterial", input)))
      toast(text(isSyllabus ? "syllabus.unmarked" : "syllabus.marked", { title }));
  }

  async remove(ids: readonly string[]): Promise<void> {
    const items = this.#itemsOf(ids);
    // Assignments and quizzes stay in the course, where their module no longer hides them.
    const revealed = this.#revealedBy(items, null).filter(({ material }) => material === null);
    const hiddenAgain = revealed.filter((item) => this.#hasModule(item));
    const undo = this.#undoWith(items, async (courseId, item, position) => {
      await restoreItem(courseId, item, position);
      if (hiddenAgain.includes(item)) await publishItems(courseId, [item], true);
    });
    const isDone = await attempt(async () => {
      await publishItems(this.courseId, revealed, false);
      for (const item of items) await removeItem(this.courseId, item);
    });
    const isActivity = items.length === 1 && items[0]?.material === null;
    const messages = [
      text(isActivity ? "materials.takenOut" : "materials.removed", named(items)),
      revealed.length > 0 && text("materials.unpublished", named(revealed)),
    ];
    if (isDone) toast(messages.filter(Boolean).join(" · "), undo);
  }

  /** The published items that only their module hides, and that this other module wouldn't. */
  #revealedBy(items: readonly ContentsItem[], moduleId: string | null): ContentsItem[] {
    const shown = shownModuleIds(this.#page().contents.outline);
    return items.filter((item) => item.isPublished && !shown.has(item.moduleId) && shown.has(moduleId));
  }

  /** False if its module was removed, so that nothing can move back there. */
  #hasModule({ moduleId }: ContentsItem): boolean {
    return this.#page().contents.groups.some(({ module }) => module?.moduleId === moduleId);
  }

  #itemsOf(ids: readonly string[]): ContentsItem[] {
    const wanted = new Set(ids);
    return this.#page().contents.items.filter(({ id }) => wanted.has(id));
  }

  /** A function that puts the items back where they are now. */
  #undoWith(items: readonly ContentsItem[], putBack: typeof moveItem): () => void {
    const positions = positionsOf(this.#page().contents.groups);
    return () =>
      void attempt(async () => {
        for (const item of items.toReversed()) {
          const position = positions.get(item.id);
          if (position !== undefined) await putBack(this.courseId, item, position);
        }
      });
  }
}

/** Runs commands and says if one fails. Either way, the page then shows what has changed. */
export async function attempt(work: () => Promise<unknown>): Promise<boolean> {
  try {
    await work();
    return true;
  } catch (error) {
    askIfSignedOut(error);
    toast(text("materials.failed", { reason: reasonOf(error) }));
    return false;
  } finally {
    await refresh();
  }
}

/** Messages name one item, and count several. */
function named(items: readonly ContentsItem[]) {
  return { count: items.length, title: items[0]?.title ?? "" };
}

export function useContentsEditor(courseId: string, page: EditedPage): ContentsEditor {
  const latest = useRef(page);
  useEffect(() => {
    latest.current = page;
  });
  const [editor] = useState(() => new ContentsEditor(courseId, () => latest.current));
  return editor;
}
