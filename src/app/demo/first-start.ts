/**
 * The first start of a demo school. If it's interrupted, a mark stays behind, and the next start deletes the unfinished
 * school.
 */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { seedDemoSchool } from "./seed.ts";

/** Returns the password for a new demo school, or null if there already is a school. */
export async function beginDemo(config: Config): Promise<string | null> {
  const { data, store, blobs, demoUnfinished } = dataPathsOf(config);
  if (config.databaseUrl !== null) return null;
  if (existsSync(demoUnfinished))
    for (const folder of [store, blobs]) await rm(folder, { recursive: true, force: true });
  else if (existsSync(join(store, "CURRENT"))) return null;
  await mkdir(data, { recursive: true, mode: 0o700 });
  await writeFile(
    demoUnfinished,
    "The demo school is being created. If this file is still here later, the demo school will be created again.\n",
  );
  return config.demoPassword ?? makePassword();
}

/** Creates the school and saves its password in the data folder. */
export async function makeDemo(
  kernel: Kernel,
  config: Config,
  password: string,
  say: (line: string) => void,
): Promise<void> {
  const { demoPassword, demoUnfinished } = dataPathsOf(config);
  say("Creating the demo school…");
  try {
    await seedDemoSchool(kernel, { password, now: Date.now(), progress: (line) => say(`  ${line}`) });
  } catch (error) {
    if (!(error instanceof Refusal && error.code === "weak_password")) throw error;
    throw new ConfigError(`Can't use --demo-password. ${error.message}`);
  }
  await writeFile(demoPassword, `${password}\n`, { mode: 0o600 });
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
