/** Puts the chunks of an answer together. */
import type {
  Choice,
  Chunk,
  Citation,
  Flag,
  Link,
  OutsideSource,
  Stage,
  Verdict,
} from "#slices/tutor/pipeline/chunks.ts";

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

/** A stream can add chunks of its own, which have none of these fields. */
type AnyChunk = { readonly [Name in keyof Chunk]?: Chunk[Name] };

/** The chunks that no restart or retraction has discarded. */
export function validChunks<Each extends AnyChunk>(chunks: readonly Each[]): Each[] {
  const kept: Each[] = [];
  let provisional: Each[] = [];
  for (const chunk of chunks) {
    if (chunk.restart !== undefined) kept.length = 0;
    else if (chunk.retraction !== undefined) kept.splice(0, kept.length, ...provisional);
    else kept.push(chunk);
    if (chunk.provisional !== undefined) provisional = [...kept];
  }
  return kept;
}

/** What the student sees after these chunks. */
export function wholeAnswer(chunks: readonly AnyChunk[]): WholeAnswer {
  const kept = validChunks(chunks);
  const explanation = kept.map((chunk) => chunk.explanation ?? "").join("");
  // An explanation that was stopped has replaced the quotation, but not its verdict.
  const judged = explanation === "" ? kept : chunks;
  return {
    trace: chunks.flatMap(({ stage }) => stage ?? []).filter(({ state }) => state !== "started"),
    text: kept.map(({ text }) => text ?? "").join(""),
    explanation,
    citations: kept.flatMap(({ citation }) => citation ?? []),
    outside: kept.flatMap(({ outside }) => outside ?? []),
    flags: kept.flatMap(({ flag }) => flag ?? []),
    choices: kept.flatMap(({ choice }) => choice ?? []),
    links: kept.flatMap(({ link }) => link ?? []),
    verdict: judged.flatMap(({ verdict, provisional }) => verdict ?? provisional ?? []).at(-1) ?? null,
  };
}
