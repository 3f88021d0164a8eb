/** Practice without a network: rounds come with a kept module, and answers wait in the outbox for their feedback. */
import { read } from "../../../client/client.ts";
import { type Entry, outbox } from "../../../client/offline/outbox/outbox.ts";
import { keptModules } from "../../../client/offline/saved/kept-modules.ts";

export function roundPath(courseId: string, roundId: string): string {
  return `/courses/${courseId}/practice/rounds/${roundId}`;
}

/** The positions of the questions that these entries answer. */
export function answeredPositions(entries: readonly Entry[]): ReadonlySet<unknown> {
  return new Set(entries.map(({ work }) => work?.kind === "practice" && Reflect.get(work.input, "position")));
}

/** The id of a saved round with open questions, or null. With `skillId`, only a round for that skill counts. */
export async function findSavedRound(courseId: string, skillId?: string): Promise<string | null> {
  const entries = await outbox.load();
  const rounds = (await keptModules.load())
    .filter((module) => module.courseId === courseId)
    .flatMap((module) => module.rounds)
    .filter((round) => skillId === undefined || round.skillId === skillId);
  for (const { roundId } of rounds) {
    const answered = answeredPositions(entries.filter(({ path }) => path === roundPath(courseId, roundId)));
    const round = await read("practice.getRound", { courseId, roundId }).catch(() => null);
    if (round?.questions.some(({ position, result }) => result === null && !answered.has(position)))
      return roundId;
  }
  return null;
}
