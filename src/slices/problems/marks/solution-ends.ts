/** Ends the solutions of one problem where the look of a question returns. Pure. */
import type { Strip } from "#engines/documents/cutting/strips.ts";
import type { Conventions } from "./conventions.ts";
import { sideOf } from "./looks.ts";
import type { Found } from "./marks.ts";

/** The lines of a file, and what is known about them. */
export interface Lines {
  readonly strips: readonly Strip[];
  readonly conventions: Conventions;
  /** The strips at which the instructor has put a part. */
  readonly ownParts: ReadonlySet<number>;
}

/**
 * What follows a solution is a part without a label if it has a solution too. Otherwise it introduces the next part, or is a
 * note that belongs to no problem. The problem reaches from the strip `first` up to `end`.
 */
export function withEnds(given: readonly Found[], lines: Lines, first: number, end: number): Found[] {
  const [opening] = given;
  const isListInNote =
    given.findLast(({ kind }) => kind === "solution") === opening &&
    changesOfLook(lines, opening?.at ?? end, end).length === 1;
  const found = isListInNote ? given.slice(0, 1) : given;
  const all: Found[] = [];
  let introduction: number | undefined;
  for (const [place, mark] of found.entries()) {
    const next = found[place + 1];
    const changes = mark.kind === "solution" ? changesOfLook(lines, mark.at, next?.at ?? end) : [];
    const part = found.slice(0, place).findLast(({ kind }) => kind === "part")?.label;
    const isDivided = changes.length > 1;
    if (isDivided && part === undefined) all.push({ at: first, kind: "part", label: "1" });
    all.push({ ...mark, at: introduction ?? mark.at, label: isDivided ? (part ?? "1") : mark.label });
    introduction = undefined;
    for (let count = 0; 2 * count < changes.length; count++) {
      const [at = end, solutionAt] = changes.slice(2 * count, 2 * count + 2);
      const label = `${part === undefined ? "" : `${part}.`}${count + 2}`;
      if (solutionAt !== undefined)
        all.push({ at, kind: "part", label }, { at: solutionAt, kind: "solution", label });
      else if (next?.kind === "part" && !lines.ownParts.has(next.at)) introduction = at;
      else all.push({ at, kind: "skip", label: "" });
    }
  }
  return all;
}

/** The strips at which the look of the solution at `from` changes to that of a question, and back, in turn. */
function changesOfLook({ strips, conventions }: Lines, from: number, end: number): number[] {
  const changes: number[] = [];
  let last: ReturnType<typeof sideOf> = null;
  for (let at = from; at < end; at++) {
    const side = sideOf(strips[at], conventions.looks);
    // The line that announces a solution can look like a question. If the next one does too, the solution has no look.
    if (side === null || (at === from && side === "question")) continue;
    if (last === null && side === "question") return [];
    if (last !== null && side !== last) changes.push(at);
    last = side;
  }
  return changes;
}
