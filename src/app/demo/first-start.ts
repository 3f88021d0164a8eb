/**
 * The first start of a demo school. Its people are added before the ports open, and its courses afterward. Until then, a
 * file in the data folder says that this node is creating the demo, so that the next start can continue.
 */
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile, rm, writeFile } from "node:fs/promises";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Node } from "../compose.ts";
import { isSetUp } from "../lifecycle/is-set-up.ts";
import { type Config, ConfigError } from "../settings/config.ts";
import { dataPathsOf } from "../settings/data-paths.ts";
import { DemoCaller } from "./demo-caller.ts";
import { schoolName } from "./school.ts";
import { forgetFailures, readSchool, seedCourses, seedPeople, setUpSchool } from "./seed.ts";

interface DemoStart {
  readonly node: Pick<Node, "kernel" | "closing">;
  readonly config: Config;
  readonly log: Log;
  /** Prints a line for the person at the terminal. */
  readonly say: (line: string) => void;
}

interface UnfinishedDemo {
  /** Adds the missing courses, until the node closes. It reports problems itself, and never rejects. */
  finish(): Promise<void>;
}

/**
 * Creates the demo school with its people if the database has no school yet, and saves its password in the data folder.
 * Null if there is nothing left for this node to add.
 */
export async function beginDemo(start: DemoStart): Promise<UnfinishedDemo | null> {
  const { node, config, say } = start;
  const { demoPassword, demoUnfinished, clusterNote } = dataPathsOf(config);
  // A node of a cluster can't know anything before the others are up.
  if (existsSync(clusterNote)) return null;
  if (await isSetUp(node.kernel)) return resumeDemo(start);
  // Fails now if the storage doesn't work, and not in the middle of the first course.
  await node.kernel.services.blobs.stat("0".repeat(64));
  const password = config.demoPassword ?? makePassword();
  await writeFile(
    demoUnfinished,
    "The demo school isn't complete yet. Lyceum adds the rest while it runs.\n",
    { flush: true },
  );
  await writeFile(demoPassword, `${password}\n`, { mode: 0o600, flush: true });
  say("Creating the demo school…");
  try {
    await setUpSchool(new DemoCaller(node.kernel, password));
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    for (const file of [demoPassword, demoUnfinished]) await rm(file);
    if (error.code === "weak_password") throw new ConfigError(`Can't use --demo-password. ${error.message}`);
    if (error.code !== "set_up_done") throw error;
    say("  Another node is already creating it.");
  }
  return resumeDemo(start);
}

/** Like `beginDemo`, but only continues a demo school that was begun in this data folder. */
export async function resumeDemo(start: DemoStart): Promise<UnfinishedDemo | null> {
  const { node, config, log } = start;
  const { demoPassword, demoUnfinished, clusterNote } = dataPathsOf(config);
  if (![demoUnfinished, demoPassword].every(existsSync) || existsSync(clusterNote)) return null;
  const password = (await readFile(demoPassword, "utf8")).replace(/\n$/, "");
  const caller = new DemoCaller(node.kernel, password, node.closing);
  const school = await readSchool(caller);
  if (!school.isDemo) {
    // The first start ended before its first step, so someone may have set up their own school here.
    if (school.name !== schoolName) return null;
    await seedPeople(caller, config.demoSize, Date.now());
  }
  await forgetFailures(caller);
  return {
    finish: () =>
      finish(start, caller).catch((err: unknown) => {
        if (!node.closing.aborted)
          log("error", "couldn't finish the demo school; start again to continue", { err });
      }),
  };
}

async function finish({ config, log, say }: DemoStart, caller: DemoCaller): Promise<void> {
  // A refusal means that someone has changed the school. Anything else, such as a full disk, may pass.
  let isWorthRetrying = false;
  await seedCourses(caller, {
    onStart: (title) => say(`  Adding ${title}…`),
    onFailure(title, err) {
      say(`  Couldn't finish ${title}. ${err instanceof Refusal ? err.message : "The log has the reason."}`);
      if (err instanceof Refusal) return;
      isWorthRetrying = true;
      log("error", "couldn't add a course of the demo school", { err });
    },
  });
  if (isWorthRetrying) return say("  The demo school isn't complete. The next start will try again.");
  await rm(dataPathsOf(config).demoUnfinished, { force: true });
  const isComplete = (await readSchool(caller)).missingDemoCourses.length === 0;
  say(
    isComplete
      ? "  The demo school is complete."
      : "  The demo school isn't complete. To get all of it, start over.",
  );
}

/** Easy to read and type: four pairs of syllables and a number, with about 45 bits. */
function makePassword(): string {
  const consonants = "bdfghklmnprstvz";
  const vowels = "aeiou";
  const pick = (letters: string) => letters.charAt(randomInt(letters.length));
  const word = () => pick(consonants) + pick(vowels) + pick(consonants) + pick(vowels);
  return `${word()}-${word()}-${word()}-${randomInt(100, 1_000)}`;
}
