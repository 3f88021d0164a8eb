/** A line of text in a PDF that Lyceum writes. */

export const faces = ["regular", "bold", "code"] as const;
export type Face = (typeof faces)[number];

export interface Line {
  readonly text: string;
  /** A point of its baseline, in points. `align` says which. */
  readonly x: number;
  readonly y: number;
  readonly size: number;
  readonly face?: Face;
  readonly color?: string;
  readonly align?: "left" | "center" | "right";
  readonly isRtl?: boolean;
}
