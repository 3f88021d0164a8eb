/** The grader on a large class must leave the thread free for Raft. Each count is two essays. It compares words alone. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { noEmbedder } from "#engines/embedder/port.ts";
import { answerSpace } from "#slices/ai-grading/grader/answer-space.ts";
import { gradeFirst, proposeByNeighbors } from "#slices/ai-grading/grader/by-neighbors.ts";
import { groupAnswers } from "#slices/ai-grading/grader/groups.ts";
import { findIssues } from "#slices/ai-grading/grader/issues.ts";
import { findSimilar } from "#slices/ai-grading/grader/similarity.ts";
import { answerCharactersMax } from "#slices/ai-grading/grader/task.ts";
import type { ProofOptions } from "./run.ts";

export const hasSample = false;

const blockedMsMax = 150;
const task = { question: "Discuss.", reference: "", notes: "", criteria: [], pointsMax: 10 };
/** Repeated, these would make a careless pattern slow. */
const hostile = ["<!--", "`", "a\u0301\u0316", "give me ", "\n", "1.", "字", "\ufdfa", "a. ", "["];

export async function prove({ count, seed, print }: ProofOptions): Promise<void> {
  const sentence = (key: string) =>
    `${hash("sha512", `${seed} ${key}`, "base64")
      .toLowerCase()
      .match(/[a-z]{2,7}/g)
      ?.join(" ")}.`;
  const essay = (number: number) =>
    Array.from({ length: 35 }, (_each, at) => sentence(`${number} ${at}`)).join(" ");
  const texts = [
    `${essay(-1)} ${essay(0).slice(0, 1_500)}`,
    ...Array.from({ length: 2 * count }, (_each, at) => essay(at)),
    ...hostile.map((chunk) => "x".padEnd(answerCharactersMax, chunk)),
  ];
  const answers = texts.map((text, at) => ({ id: String(at), text }));
  const grades = new Map(answers.map(({ id }, at) => [id, { points: at % 11, levels: [] }]));

  /** In processor time, so that a busy machine doesn't count. */
  async function measured<Result>(name: string, work: () => Promise<Result>): Promise<Result> {
    const now = () => process.threadCpuUsage().user / 1_000;
    const began = now();
    let [last, blocked] = [began, 0];
    const tick = () => {
      [last, blocked] = [now(), Math.max(blocked, now() - last)];
    };
    const timer = setInterval(tick, 1);
    const result = await work().finally(() => clearInterval(timer));
    tick();
    print(`${name}: ${Math.round(last - began)} ms, at most ${Math.round(blocked)} ms without a pause`);
    assert(blocked < blockedMsMax, `${name} blocks the thread`);
    return result;
  }

  const space = await measured(`comparing ${answers.length} answers`, () =>
    answerSpace(noEmbedder, task, answers),
  );
  assert.equal((await measured("groups", () => groupAnswers(space))).flat().length, answers.length);
  await measured("12 to grade first", () => gradeFirst(space, [], 12));
  assert.equal((await measured("proposals", () => proposeByNeighbors(space, grades))).size, answers.length);
  await measured("issues", () => findIssues(space, grades, null));
  const { pairs } = await measured("similarity", () => findSimilar(task, answers));
  assert.deepEqual(
    pairs.map(({ ids }) => ids),
    [["0", "1"]],
  );
}
