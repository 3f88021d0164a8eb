/** Changes to the parts of a quiz. Each returns new parts. */
import type { ReadOutput } from "../../../client/contract.ts";

export type ShownPart = ReadOutput<"quizzes.getQuizParts">["parts"][number];
export type ShownSlot = ShownPart["slots"][number];
export type Slot = Pick<ShownSlot, "itemId" | "draw" | "points">;
export type Part = Pick<ShownPart, "title" | "instructions" | "shuffle"> & { slots: Slot[] };

export const blankPart: ShownPart = {
  partId: "1",
  title: "",
  instructions: "",
  shuffle: false,
  slots: [],
};

/** Without what the server adds for the page. */
export function inputOf(parts: readonly Part[]): Part[] {
  return parts.map(({ title, instructions, shuffle, slots }) => ({
    title,
    instructions,
    shuffle,
    slots: slots.map(({ itemId, draw, points }) => ({ itemId, draw, points })),
  }));
}

/** Moves an entry of a list by one place. */
export function moved<Entry>(list: readonly Entry[], entry: Entry, by: -1 | 1): Entry[] {
  return list.filter((each) => each !== entry).toSpliced(list.indexOf(entry) + by, 0, entry);
}

/** Moves a slot by one place. At the end of its part, it moves into the next one. */
export function withSlotMoved(parts: readonly Part[], slot: Slot, by: -1 | 1): Part[] {
  const from = parts.findIndex(({ slots }) => slots.includes(slot));
  const isLeaving = parts[from]?.slots.at(by < 0 ? 0 : -1) === slot;
  return parts.map((part, at) => {
    const { slots } = part;
    if (at === from)
      return {
        ...part,
        slots: isLeaving ? slots.filter((each) => each !== slot) : moved(slots, slot, by),
      };
    return isLeaving && at === from + by
      ? { ...part, slots: by < 0 ? [...slots, slot] : [slot, ...slots] }
      : part;
  });
}

/** Moves a slot to the place of another one, in any part. */
export function withSlotAt(parts: readonly Part[], slot: Slot, target: Slot): Part[] {
  if (slot === target) return [...parts];
  const all = parts.flatMap(({ slots }) => slots);
  const pair = all.indexOf(slot) < all.indexOf(target) ? [target, slot] : [slot, target];
  return parts.map((part) => ({
    ...part,
    slots: part.slots.filter((each) => each !== slot).flatMap((each) => (each === target ? pair : each)),
  }));
}
