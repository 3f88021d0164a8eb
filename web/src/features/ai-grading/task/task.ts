/** What the pages of a task share: its types, its addresses, and the order of its answers. */

import { batchesOf } from "../../../../../src/base/batches.ts";
import type { CommandOutput, ReadOutput } from "../../../client/contract.ts";
import { locale } from "../../../ui/text.ts";

export type Task = ReadOutput<"ai-grading.getTask">;
export type Line = Task["answers"][number];
export type OpenAnswer = ReadOutput<"ai-grading.getAnswer">;
type Address = Pick<Task, "courseId" | "taskId">;

export const taskPath = ({ courseId, taskId }: Address) => `/courses/${courseId}/ai-grading/${taskId}`;
export const groupsPath = (task: Address) => `${taskPath(task)}/groups`;
export const answerPath = (task: Address, answerId: string, isGrouping = false) =>
  `${taskPath(task)}/grade/${answerId}${isGrouping ? "?groups=true" : ""}`;

/** One answer of each group, the largest group first. */
export const firstOfGroups = ({ groups }: Task) => groups.flatMap(({ answerIds }) => answerIds.slice(0, 1));

export const percentText = (share: number) =>
  new Intl.NumberFormat(locale, { style: "percent" }).format(share);

/** What waits for a person: flagged and proposed answers, or without proposals, groups and then a varied sample. */
export function queueOf(task: Task): readonly string[] {
  const { gradeFirst, answers } = task;
  const idsOf = (...states: Line["state"][]) =>
    states.flatMap((wanted) =>
      answers.filter(({ state }) => state === wanted).map(({ answerId }) => answerId),
    );
  if (answers.some(({ state, runId }) => state !== "graded" && runId !== null))
    return idsOf("flagged", "proposed");
  return [...new Set([...firstOfGroups(task), ...gradeFirst, ...idsOf("open", "outdated", "flagged")])];
}

/** Whether some of the proposals that can be accepted together were made without a chat model. */
export const isByWording = ({ answers }: Task) =>
  answers.some(({ state, model }) => state === "proposed" && model === null);

const answersPerCall = 10;

/** Sends any number of answers in small commands, and returns how many were changed. It's safe to repeat. */
export async function inBatches<Item>(
  items: readonly Item[],
  send: (some: Item[]) => Promise<CommandOutput<"ai-grading.acceptProposals">>,
): Promise<number> {
  let done = 0;
  for (const batch of batchesOf(items, answersPerCall)) done += (await send(batch)).done;
  return done;
}

export const seenOf = ({ answerId, version }: Line) => ({ answerId, version });
