/**
 * Tests the chat model without being asked: after an upgrade with new trials, when it comes from the node's settings,
 * and when a test was paused because the model didn't answer.
 */
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { chatModelInUse } from "../servers/servers.ts";
import type { ModelsTables, ModelTestsTable } from "../tables.ts";
import { beginTest, latestTest, needsTest } from "./tests.ts";

const pauseMsMax = 3_600_000;

export const keepTested = scheduleFor<ModelsTables>()({
  name: "models.keepTested",
  everyMs: 30_000,
  async run({ read, write, now, services: { languageModels: models, slices } }) {
    const chat = await read((db) => chatModelInUse(db, models.defaultName));
    if (chat === null || !(await read((db) => needsTest(db, chat, slices)))) return false;
    if (!isDue(await read((db) => latestTest(db, chat)), now)) return false;
    await write(async (step) => {
      const test = await latestTest(step.tx, chat);
      const kept = test?.state === "paused" ? { started_at: test.started_at } : {};
      if (isDue(test, now)) await beginTest(step, chat, kept);
    });
    return false;
  },
});

/** A pause lasts as long as the test has been going, so it doubles each time. */
function isDue(test: ModelTestsTable | undefined, now: number): boolean {
  if (test === undefined || test.state === "done") return true;
  if (test.state !== "paused" || test.ended_at === null) return false;
  return now > test.ended_at + Math.min(pauseMsMax, test.ended_at - test.started_at);
}
