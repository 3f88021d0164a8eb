/**
 * Tests the chat model without being asked: after an upgrade with new trials, when it comes from the node's settings,
 * and when a test was paused because the model didn't answer.
 */

import { hourMs } from "#base/time-units.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Steps } from "#kernel/declare/step.ts";
import { chatModelInUse, chatServerOf, type Server } from "../servers/servers.ts";
import type { LanguageModelsTables, ModelTestsTable } from "../tables.ts";
import { beginTest, forgetTest, latestTest, needsTest } from "./tests.ts";

const pauseMsMax = hourMs;

export const keepTested = scheduleFor<LanguageModelsTables>()({
  name: "language-models.keepTested",
  everyMs: 30_000,
  async run({ read, write, now, services: { languageModels: models, slices } }) {
    const chat = await read((db) => chatModelInUse(db, models.defaultName));
    if (chat === null) return false;
    const fingerprint = chatServerOf(chat) === null ? await models.host.fingerprint() : null;
    if (fingerprint !== null) await forgetIfChanged({ read, write }, chat, fingerprint);
    if (!(await read((db) => needsTest(db, chat, slices)))) return false;
    if (!isDue(await read((db) => latestTest(db, chat)), now)) return false;
    await write(async (step) => {
      const test = await latestTest(step.tx, chat);
      const kept = test?.state === "paused" ? { started_at: test.started_at } : {};
      if (isDue(test, now))
        await beginTest(step, chat, { ...kept, ...(fingerprint !== null && { fingerprint }) });
    });
    return false;
  },
});

/**
 * Discards the test results if the model's fingerprint has changed. The model in the settings can be replaced by another with the
 * same name.
 */
async function forgetIfChanged(
  { read, write }: Steps<LanguageModelsTables>,
  chat: Server,
  fingerprint: string,
) {
  const test = await read((db) => latestTest(db, chat));
  if (test === undefined || test.fingerprint === fingerprint) return;
  await write(async ({ tx }) => {
    if (test.fingerprint !== "") await forgetTest(tx, test.model);
    else
      await tx
        .updateTable("language_model_tests")
        .set({ fingerprint })
        .where("model", "=", test.model)
        .execute();
  });
}

/** Whether the test may run now. A paused test waits as long as it has been going so far, so the pause doubles each time. */
function isDue(test: ModelTestsTable | undefined, now: number): boolean {
  if (test === undefined || test.state === "done") return true;
  if (test.state !== "paused" || test.ended_at === null) return false;
  return now > test.ended_at + Math.min(pauseMsMax, test.ended_at - test.started_at);
}
