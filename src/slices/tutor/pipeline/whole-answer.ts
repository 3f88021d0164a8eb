/** Puts the pieces of an answer together. */
import type { Choice, Citation, Flag, Link, OutsideSource, Piece, Stage, Verdict } from "./pieces.ts";

export interface WholeAnswer {
  readonly trace: readonly Stage[];
  readonly text: string;
  readonly citations: readonly Citation[];
  readonly outside: readonly OutsideSource[];
  readonly flags: readonly Flag[];
  readonly choices: readonly Choice[];
  readonly links: readonly Link[];
  /** Null if the answer was cut off. */
  readonly verdict: Verdict | null;
}

/** A stream can add pieces of its own, which have none of these fields. */
type AnyPiece = { readonly [Name in keyof Piece]?: Piece[Name] };

/** What the student sees after these pieces. */
export function wholeAnswer(pieces: readonly AnyPiece[]): WholeAnswer {
  const kept = pieces.slice(pieces.findLastIndex(({ restart }) => restart !== undefined) + 1);
  return {
    trace: pieces.flatMap(({ stage }) => stage ?? []).filter(({ state }) => state !== "started"),
    text: kept.map(({ text }) => text ?? "").join(""),
    citations: kept.flatMap(({ citation }) => citation ?? []),
    outside: kept.flatMap(({ outside }) => outside ?? []),
    flags: kept.flatMap(({ flag }) => flag ?? []),
    choices: kept.flatMap(({ choice }) => choice ?? []),
    links: kept.flatMap(({ link }) => link ?? []),
    verdict: kept.findLast(({ verdict }) => verdict !== undefined)?.verdict ?? null,
  };
}
