/** Puts the chunks of an answer together. */

/** The fields of the tutor's chunks that are read here. The tutor's own type says what they contain. */
interface AnyChunk {
  readonly stage?: { readonly state: string } | undefined;
  readonly text?: string | undefined;
  readonly explanation?: string | undefined;
  readonly citation?: unknown;
  readonly outside?: unknown;
  readonly flag?: unknown;
  readonly choice?: unknown;
  readonly link?: unknown;
  readonly provisional?: unknown;
  readonly verdict?: unknown;
  readonly restart?: unknown;
  readonly retraction?: unknown;
}

type Part<Chunk extends AnyChunk, Name extends keyof AnyChunk> = NonNullable<Chunk[Name]>;

export interface WholeAnswerOf<Chunk extends AnyChunk> {
  readonly trace: readonly Part<Chunk, "stage">[];
  readonly text: string;
  /** What a chat model added. Empty without one. */
  readonly explanation: string;
  readonly citations: readonly Part<Chunk, "citation">[];
  readonly outside: readonly Part<Chunk, "outside">[];
  readonly flags: readonly Part<Chunk, "flag">[];
  readonly choices: readonly Part<Chunk, "choice">[];
  readonly links: readonly Part<Chunk, "link">[];
  /** Null if the answer was cut off before its quotation. */
  readonly verdict: Part<Chunk, "verdict" | "provisional"> | null;
}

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
export function wholeAnswer<Chunk extends AnyChunk>(chunks: readonly Chunk[]): WholeAnswerOf<Chunk> {
  const kept = validChunks(chunks);
  const explanation = partsOf(kept, "explanation").join("");
  // An explanation that was stopped has replaced the quotation, but not its verdict.
  const withVerdict = explanation === "" ? kept : chunks;
  return {
    trace: partsOf(chunks, "stage").filter(({ state }) => state !== "started"),
    text: partsOf(kept, "text").join(""),
    explanation,
    citations: partsOf(kept, "citation"),
    outside: partsOf(kept, "outside"),
    flags: partsOf(kept, "flag"),
    choices: partsOf(kept, "choice"),
    links: partsOf(kept, "link"),
    verdict: partsOf(withVerdict, "provisional", "verdict").at(-1) ?? null,
  };
}

/** The values of these fields, in the order of the chunks. */
function partsOf<Chunk extends AnyChunk, Name extends keyof AnyChunk>(
  chunks: readonly Chunk[],
  ...names: Name[]
): Part<Chunk, Name>[] {
  return chunks.flatMap((chunk) =>
    names.map((name) => chunk[name]).filter((part): part is Part<Chunk, Name> => part != null),
  );
}
