/**
 * The first start of a demo school. If it's interrupted, a mark stays behind, and the next start deletes the unfinished
 * school.
 */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { isSetUp } from "../lifecycle/is-set-up.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { historyCourse } from "./history/class.ts";
import { seedHistory } from "./history/seed-history.ts";
import { seedDemoSchool } from "./seed.ts";

/** Deletes an unfinished demo school in the data folder. Call it before the node opens. */
export async function clearUnfinishedDemo(config: Config): Promise<void> {
  const { store, blobs, demoUnfinished } = dataPathsOf(config);
  if (config.databaseUrl !== null || !existsSync(demoUnfinished)) return;
  for (const folder of [store, blobs]) await rm(folder, { recursive: true, force: true });
}

/** Creates the demo school if the database has no school yet, and saves its password in the data folder. */
export async function ensureDemo(kernel: Kernel, config: Config, say: (line: string) => void): Promise<void> {
  const { demoPassword, demoUnfinished, clusterNote } = dataPathsOf(config);
  // A node of a cluster can't know anything before the others are up.
  if (existsSync(clusterNote)) return;
  if (await isSetUp(kernel)) {
    if (!existsSync(demoUnfinished)) return;
    // Other nodes may use this database, so we never empty it ourselves.
    throw new ConfigError(
      "The demo school in this database is incomplete, because its first start was interrupted. Drop the database, create it again, and start again.",
    );
  }
  // Fails now if the storage doesn't work, and not in the middle of the first course.
  await kernel.services.blobs.stat("0".repeat(64));
  await writeFile(
    demoUnfinished,
    "The demo school is being created. If this file is still here later, the demo school will be created again.\n",
  );
  const password = config.demoPassword ?? makePassword();
  say("Creating the demo school…");
  try {
    await seedDemoSchool(kernel, { password, now: Date.now(), progress: (line) => say(`  ${line}`) });
    if (config.demoSize === "full") {
      say(`  ${historyCourse.title}, with five weeks of history`);
      await seedHistory(kernel, { password, now: Date.now() });
    }
    await writeFile(demoPassword, `${password}\n`, { mode: 0o600 });
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    if (error.code === "weak_password") throw new ConfigError(`Can't use --demo-password. ${error.message}`);
    if (error.code !== "set_up_done") throw error;
    say("  Another node is already creating it.");
  }
  await rm(demoUnfinished);
}

/** Easy to read and type: four pairs of syllables and a number, with about 45 bits. */
function makePassword(): string {
  const consonants = "bdfghklmnprstvz";
  const vowels = "aeiou";
  const pick = (letters: string) => letters.charAt(randomInt(letters.length));
  const word = () => pick(consonants) + pick(vowels) + pick(consonants) + pick(vowels);
  return `${word()}-${word()}-${word()}-${randomInt(100, 1_000)}`;
}
