/** The life of a question, step by step. Readable cases: `testdata/thread-lifecycle.txt`. */
import { join } from "node:path";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { type Command, runTranscript } from "#base/data-driven.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  answer,
  answerAsClassmate,
  ask,
  close,
  endorse,
  followUp,
  merge,
  orderOf,
  reopen,
  type ThreadLife,
} from "./thread.ts";

test("the life of a thread", () => {
  let life: ThreadLife | null = null;
  let changedAt = 0;
  const step = ({ verb }: Command, now: number): ThreadLife => {
    if (verb === "ask") return ask(now);
    const current = present(life, "a thread was asked");
    switch (verb) {
      case "answer":
        return answer(current);
      case "close":
        return close(current);
      case "answer-as-classmate":
        return answerAsClassmate(current);
      case "endorse":
        return endorse(current);
      case "follow-up":
        return followUp(current, now);
      case "merge-one":
        return merge(current, [ask(now)]);
      case "reopen":
        return reopen(current, now);
      default:
        throw new Error(`there is no step ${verb}`);
    }
  };
  runTranscript(join(import.meta.dirname, "testdata", "thread-lifecycle.txt"), (command) => {
    const now = Number(command.arg("at"));
    try {
      const next = step(command, now);
      // Operations don't change a row if the state stays the same. Further answers count as a change.
      if (next !== life) changedAt = now;
      life = next;
      const { state_rank, order_key } = orderOf(life, changedAt);
      const since = life.waitingSince === null ? "" : ` since ${life.waitingSince}`;
      return `${life.state}${since}; rank ${state_rank}, key ${order_key}`;
    } catch (error) {
      if (error instanceof Refusal) return `refused ${error.code}: ${error.message}`;
      throw error;
    }
  });
});
