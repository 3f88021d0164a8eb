/** Puts the pieces of an answer together. */
import type { Choice, Citation, Flag, Link, OutsideSource, Piece, Stage, Verdict } from "./pieces.ts";

export interface WholeAnswer {
  readonly trace: readonly Stage[];
  readonly text: string;
  /** What a chat model added. Empty without one. */
  readonly explanation: string;
  readonly citations: readonly Citation[];
  readonly outside: readonly OutsideSource[];
  readonly flags: readonly Flag[];
  readonly choices: readonly Choice[];
  readonly links: readonly Link[];
  /** Null if the answer was cut off before its quotation. */
  readonly verdict: Verdict | null;
}

/** A stream can add pieces of its own, which have none of these fields. */
type AnyPiece = { readonly [Name in keyof Piece]?: Piece[Name] };

/** The pieces that no restart or retraction has discarded. */
export function validPieces<Each extends AnyPiece>(pieces: readonly Each[]): Each[] {
  const kept = pieces.slice(pieces.findLastIndex(({ restart }) => restart !== undefined) + 1);
  const retracted = kept.findLastIndex(({ retraction }) => retraction !== undefined);
  const provisional = kept.findLastIndex((piece) => piece.provisional !== undefined);
  return kept.filter((_piece, at) => at <= provisional || at > retracted);
}

/** What the student sees after these pieces. */
export function wholeAnswer(pieces: readonly AnyPiece[]): WholeAnswer {
  const kept = validPieces(pieces);
  return {
    trace: pieces.flatMap(({ stage }) => stage ?? []).filter(({ state }) => state !== "started"),
    text: kept.map(({ text }) => text ?? "").join(""),
    explanation: kept.map(({ explanation }) => explanation ?? "").join(""),
    citations: kept.flatMap(({ citation }) => citation ?? []),
    outside: kept.flatMap(({ outside }) => outside ?? []),
    flags: kept.flatMap(({ flag }) => flag ?? []),
    choices: kept.flatMap(({ choice }) => choice ?? []),
    links: kept.flatMap(({ link }) => link ?? []),
    verdict: kept.flatMap(({ verdict, provisional }) => verdict ?? provisional ?? []).at(-1) ?? null,
  };
}
