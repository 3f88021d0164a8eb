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
  readonly byModel?: boolean | undefined;
}

type Part<Chunk extends AnyChunk, Name extends keyof AnyChunk> = NonNullable<Chunk[Name]>;

export interface WholeAnswerOf<Chunk extends AnyChunk> {
  readonly trace: readonly Part<Chunk, "stage">[];
  /** What no model wrote, such as a quotation. */
  readonly text: string;
  /** What a chat model wrote. Empty without one. */
  readonly explanation: string;
  readonly citations: readonly Part<Chunk, "citation">[];
  readonly outside: readonly Part<Chunk, "outside">[];
  readonly flags: readonly Part<Chunk, "flag">[];
  readonly choices: readonly Part<Chunk, "choice">[];
  readonly links: readonly Part<Chunk, "link">[];
  /** Null if the answer was cut off before its verdict. */
  readonly verdict: Part<Chunk, "verdict" | "provisional"> | null;
}

/** The chunks that no restart has discarded. */
export function validChunks<Each extends AnyChunk>(chunks: readonly Each[]): Each[] {
  return chunks.slice(chunks.findLastIndex(({ restart }) => restart !== undefined) + 1);
}

/** What the student sees after these chunks, as they are sent or stored. */
export function wholeAnswer<Chunk extends AnyChunk>(chunks: readonly Chunk[]): WholeAnswerOf<Chunk> {
  const kept = validChunks(chunks);
  let [text, explanation, byModel] = ["", "", false];
  for (const chunk of chunks) {
    // The text after the verdict only lists the citations.
    if (chunk.verdict !== undefined) break;
    if (chunk.restart !== undefined) [text, explanation] = ["", ""];
    byModel = chunk.byModel ?? byModel;
    if (!byModel) text += chunk.text ?? "";
    explanation += (byModel ? chunk.text : chunk.explanation) ?? "";
  }
  return {
    trace: partsOf(chunks, "stage").filter(({ state }) => state !== "started"),
    text,
    explanation,
    citations: partsOf(kept, "citation"),
    outside: partsOf(kept, "outside"),
    flags: partsOf(kept, "flag"),
    choices: partsOf(kept, "choice"),
    links: partsOf(kept, "link"),
    verdict: partsOf(kept, "provisional", "verdict").at(-1) ?? null,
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
