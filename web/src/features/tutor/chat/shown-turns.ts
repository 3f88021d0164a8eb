/** Combines the stored turns of a conversation with those from this visit. */
import { type WholeAnswerOf, wholeAnswer } from "../../../../../src/shared/whole-answer.ts";
import type { LiveTurn, Question, StoredTurn } from "./session.ts";

export interface ShownTurn extends Question {
  readonly key: string;
  readonly answer: WholeAnswerOf<LiveTurn["chunks"][number]>;
  readonly stored: StoredTurn | undefined;
  readonly live: LiveTurn | undefined;
}

/** Oldest first. Once a turn is stored, the server decides what can still be shown of it. */
export function shownTurns(storedTurns: readonly StoredTurn[], liveTurns: readonly LiveTurn[]): ShownTurn[] {
  const earlier = storedTurns
    .filter(({ turnId }) => !liveTurns.some((live) => live.turnId === turnId))
    .map((stored) => ({ ...stored, key: stored.turnId, stored, live: undefined }));
  const recent = liveTurns.map((live) => {
    const stored = storedTurns.find(({ turnId }) => turnId === live.turnId);
    const arrived = wholeAnswer(live.chunks);
    // For answers about dates and grades, the server only stores text that a model wrote. Otherwise keep showing what arrived live.
    const isDropped =
      stored?.answer.verdict?.outcome === "school_facts" && stored.answer.text === "" && !stored.isWithdrawn;
    const isKept = stored !== undefined && live.hasEnded && !isDropped;
    const answer = isKept ? stored.answer : arrived;
    return { ...live, answer, stored, live };
  });
  return [...earlier, ...recent];
}
