/** What a slice offers when a course is copied, and what it needs group sets for. */

import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { contributionPoint } from "#kernel/contributions/point.ts";

/** Something that people can choose to copy. People and their work are never copied. */
export interface CopyChoice {
  /** The parts with this `choice` are copied. */
  readonly name: string;
  readonly isDefault: boolean;
  /** Copied with it: group sets, the gradebook's setup, images,  the tutor's modes, the question bank. */
  readonly needs?: readonly ("groups" | "gradebook" | "images" | "work_modes" | "question_bank")[];
  /** The kinds of notes that its parts give. The app translates them. */
  readonly notes?: readonly string[];
}

/** Declares a choice for copies of courses. */
export const copyChoice = contributionPoint<CopyChoice>();

/** The parts that these choices copy. Sections always come along, because anything can be for some sections only. */
export function partsCopiedBy(choices: readonly CopyChoice[]): string[] {
  return [...choices.flatMap(({ name, needs = [] }) => [name, ...needs]), "sections"];
}

/** All choices, the defaults first. */
export function copyChoicesOf(slices: Contributors): CopyChoice[] {
  return copyChoice.of(slices).sort((one, other) => Number(other.isDefault) - Number(one.isDefault));
}

/** The names of the choices among `asked`, or of the defaults. */
export function chosenOf(slices: Contributors, asked: readonly string[] | undefined): string[] {
  return copyChoicesOf(slices).flatMap(({ name, isDefault }) =>
    (asked?.includes(name) ?? isDefault) ? name : [],
  );
}

/** Lists what uses a group set, to show before someone removes it. `groupIds` includes removed groups. */
export const groupSetUses = contributionPoint<{
  readonly kind: string;
  using(
    database: Database,
    set: { readonly courseId: string; readonly groupSetId: string; readonly groupIds: readonly string[] },
  ): Promise<readonly { readonly id: string; readonly title: string }[]>;
}>();
