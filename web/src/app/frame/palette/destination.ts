import type { IconName } from "../../../ui/icon.tsx";

/** An entry of the command palette. */
export interface Destination {
  readonly href: string;
  readonly name: string;
  /** Where or what it is. */
  readonly context: string;
  readonly icon: IconName;
}

/** Search also finds things by their text. Those that have the typed words in their name come first. */
export interface Found {
  readonly named: readonly Destination[];
  readonly others: readonly Destination[];
}

/** How many entries each source adds. */
export const foundMax = 8;
