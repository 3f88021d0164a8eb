import type { IconName } from "../../../ui/icon.tsx";

/** An entry of the command palette. */
export interface Destination {
  readonly href: string;
  readonly name: string;
  /** Where or what it is. */
  readonly context: string;
  readonly icon: IconName;
}

/** How many entries each source adds. */
export const foundMax = 8;
