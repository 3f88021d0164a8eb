/** Cuts a file into its matching parts, and the code between them. */

interface Part {
  readonly part: number;
  readonly firstLine: number;
  readonly lastLine: number;
}

export interface Block {
  readonly firstLine: number;
  readonly lines: readonly string[];
  /** The numbers of its matching parts: none, or several if they share a line. */
  readonly parts: readonly number[];
}

/** Every line is in exactly one block. */
export function blocksOf(text: string, parts: readonly Part[]): Block[] {
  const lines = text.trimEnd().split("\n");
  const marked: { firstLine: number; lastLine: number; parts: number[] }[] = [];
  for (const { part, firstLine, lastLine } of parts.toSorted((a, b) => a.firstLine - b.firstLine)) {
    const before = marked.at(-1);
    if (before !== undefined && lastLine <= before.lastLine) before.parts.push(part);
    else
      marked.push({ firstLine: Math.max(firstLine, (before?.lastLine ?? 0) + 1), lastLine, parts: [part] });
  }
  const block = (firstLine: number, lastLine: number, numbers: readonly number[] = []): Block[] =>
    firstLine > lastLine ? [] : [{ firstLine, lines: lines.slice(firstLine - 1, lastLine), parts: numbers }];
  return [
    ...marked.flatMap((each, at) => [
      ...block((marked[at - 1]?.lastLine ?? 0) + 1, each.firstLine - 1),
      ...block(each.firstLine, each.lastLine, each.parts),
    ]),
    ...block((marked.at(-1)?.lastLine ?? 0) + 1, lines.length),
  ];
}
