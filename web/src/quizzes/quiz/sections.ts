/** Changes to the sections of a quiz. Each returns new sections. */
import type { ReadOutput } from "../../contract.ts";

export type ShownSection = ReadOutput<"quizzes.getQuizSections">["sections"][number];
export type ShownSlot = ShownSection["slots"][number];
export type Slot = Pick<ShownSlot, "itemId" | "draw" | "points">;
export type Section = Pick<ShownSection, "title" | "instructions" | "shuffle"> & { slots: Slot[] };

export const blankSection: ShownSection = {
  sectionId: "1",
  title: "",
  instructions: "",
  shuffle: false,
  slots: [],
};

/** Without what the server adds for the page. */
export function inputOf(sections: readonly Section[]): Section[] {
  return sections.map(({ title, instructions, shuffle, slots }) => ({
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

/** Moves a slot by one place. At the end of its section, it moves into the next one. */
export function withSlotMoved(sections: readonly Section[], slot: Slot, by: -1 | 1): Section[] {
  const from = sections.findIndex(({ slots }) => slots.includes(slot));
  const isLeaving = sections[from]?.slots.at(by < 0 ? 0 : -1) === slot;
  return sections.map((section, at) => {
    const { slots } = section;
    if (at === from)
      return {
        ...section,
        slots: isLeaving ? slots.filter((each) => each !== slot) : moved(slots, slot, by),
      };
    return isLeaving && at === from + by
      ? { ...section, slots: by < 0 ? [...slots, slot] : [slot, ...slots] }
      : section;
  });
}

/** Moves a slot to the place of another one, in any section. */
export function withSlotAt(sections: readonly Section[], slot: Slot, target: Slot): Section[] {
  if (slot === target) return [...sections];
  const all = sections.flatMap(({ slots }) => slots);
  const pair = all.indexOf(slot) < all.indexOf(target) ? [target, slot] : [slot, target];
  return sections.map((section) => ({
    ...section,
    slots: section.slots.filter((each) => each !== slot).flatMap((each) => (each === target ? pair : each)),
  }));
}
