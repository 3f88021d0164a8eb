/** Why typed mathematics wasn't understood. The app has a question for each kind. */
export type UnclearKind =
  | "too_long"
  | "unknown_sign"
  | "unknown_name"
  | "brackets"
  | "incomplete"
  | "ambiguous"
  /** Such as a list under a root, or rows of different lengths. */
  | "misplaced";

/** Ends a reading. Only `readMath` catches it. */
export class Unclear extends Error {
  readonly kind: UnclearKind;
  /** The part of the text that it's about. Can be empty. */
  readonly about: string;
  /** Whole texts that the writer may have meant. */
  readonly suggestions: readonly string[];

  constructor(kind: UnclearKind, about = "", suggestions: readonly string[] = []) {
    super(kind);
    this.kind = kind;
    this.about = about;
    this.suggestions = suggestions;
  }
}
