/** Two schools that differ in a secret look the same to everyone who must not know it. See the README. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { slices } from "#app/slices.ts";
import { personalPage } from "#kernel/access/view.ts";
import type { Operation } from "#kernel/declare/operation.ts";
import type { Result } from "#kernel/testing.ts";
import {
  type Excuses,
  excused,
  refusedInViews,
  unansweredReads,
  uncalledReads,
  uncoveredTables,
} from "./excuses.ts";
import { type Comparison, compare, type Pair } from "./pair.ts";
import { control, pairs } from "./pairs.ts";

const channelOf = (question: string) => question.split(" ", 1).join();
const reads = slices
  .flatMap<Operation>(({ operations }) => operations)
  .filter(({ kind }) => kind !== "command");
const [coveredTables, answered, refusedAsPrivate] = [new Set<string>(), new Set<string>(), new Set<string>()];

async function run(pair: Pair): Promise<Comparison> {
  const comparison = await compare(pair);
  for (const [question, answer] of comparison.seen) {
    const result = answer as Result;
    if ("output" in result) answered.add(channelOf(question));
    if (!("failure" in result)) continue;
    const { code, message } = result.failure;
    if (message === personalPage.message) refusedAsPrivate.add(channelOf(question));
    // These would be the same in both schools, and hide what the read really says.
    assert(code !== "rate_limited" && (code !== "closed_book" || pair.isInExam), `${question}: ${message}`);
  }
  return comparison;
}

function requireExcuses(names: readonly string[], excuses: Excuses): void {
  const [found, listed] = [new Set(names), new Set(excused(excuses))];
  const wrong = {
    withoutExcuse: [...found.difference(listed)],
    needlesslyExcused: [...listed.difference(found)],
  };
  assert.deepEqual(
    wrong,
    { withoutExcuse: [], needlesslyExcused: [] },
    `${JSON.stringify(wrong)}: add a secret in test/noninterference/secrets that covers them, or change excuses.ts.`,
  );
}

for (const [who, pair] of Object.entries(pairs))
  if (new RegExp(process.env.SPY ?? "").test(who))
    test(`${who} can't tell the schools apart`, async () => {
      const { leaks, tables } = await run(pair);
      for (const table of tables) coveredTables.add(table);
      const byChannel = Map.groupBy(leaks, channelOf);
      const examples = [...byChannel.values()].map(([first]) => first);
      assert.deepEqual(
        [...byChannel.keys()].sort(),
        [],
        `${leaks.length} answers differ, such as:\n${examples.join("\n")}`,
      );
    });

// These need all pairs and secrets.
if (process.env.SPY === undefined && process.env.SECRET === undefined) {
  test("people who may know can tell them apart, on every channel", async () => {
    const channels = new Set((await run(control)).leaks.map(channelOf));
    const exports = ["identity.getPersonExport", "course-import.exportCourse", "calendar.readFeed"];
    const sent = ["notifications.listNotifications", "mail", "push", "webhook"];
    for (const channel of ["search.search", "tutor.askLlm", "room", "topic", ...exports, ...sent])
      assert(channels.has(channel), `the test is blind to ${channel}`);
  });

  test("every table differs in some pair, or has an excuse", () => {
    const tables = slices.flatMap((slice) => Object.keys(slice.tables));
    requireExcuses(
      tables.filter((table) => !coveredTables.has(table)),
      uncoveredTables,
    );
  });

  test("every read has answered someone, or has an excuse", () => {
    const names = reads.map(({ name }) => name).filter((name) => !answered.has(name));
    requireExcuses(names, { ...uncalledReads, ...unansweredReads });
  });

  test("no page stops working in a view by accident", () => {
    const refused = reads.filter(
      ({ name, underView }) => underView !== "closed" && refusedAsPrivate.has(name),
    );
    requireExcuses(
      refused.map(({ name }) => name),
      refusedInViews,
    );
  });
}
