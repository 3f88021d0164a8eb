/** The messages between a package's page and the player, which runs on another host. */

/** An element of SCORM's data model, such as `cmi.suspend_data`, with its value. */
export interface Value {
  readonly name: string;
  readonly value: string;
}

/** The page's answer to `ready`. */
export interface Launch {
  /** The path of the first page, on the player's host. */
  readonly path: string;
  readonly title: string;
  readonly learnerId: string;
  readonly learnerName: string;
  readonly launchData: string;
  /** From -1 to 1. */
  readonly passingScore: number | null;
  /** What the part has set before. */
  readonly values: readonly Value[];
  /** The status that the school has worked out from those. */
  readonly status: string;
  /** What else the manifest sets. */
  readonly given: readonly Value[];
}

/**
 * Whether the part exited in a way after which SCORM 2004 begins a new try. Without an exit, the try goes on, because many parts
 * forget to set one.
 */
export function hasEndedTry(values: readonly Value[]): boolean {
  return values.some(
    ({ name, value }) => name === "cmi.exit" && ["normal", "logout", "time-out"].includes(value),
  );
}

/** The package can send anything in the player's name, so the page passes it on to the server, which checks it. */
export type PlayerMessage =
  | { readonly kind: "ready" }
  | { readonly kind: "changed"; readonly values: readonly Value[] }
  /** The answer to the page's message "leave". */
  | { readonly kind: "left" };
