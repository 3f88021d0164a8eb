/** For what a page says in its text, outside of its blocks of commands. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { textOf } from "./page.ts";
import type { Shell } from "./shell.ts";

const patienceMs = 120_000;

/** Runs the checks in order, also after one has failed. Returns the problems. */
export async function check(
  page: string,
  claims: Readonly<Record<string, () => Promise<unknown>>>,
): Promise<string[]> {
  const faults: string[] = [];
  for (const [claim, run] of Object.entries(claims)) {
    try {
      await run();
      console.log(`  ${page}: ${claim}`);
    } catch (error) {
      faults.push(`${page}: not true: ${claim}\n${error instanceof Error ? error.message : error}`);
      console.error(faults.at(-1));
    }
  }
  return faults;
}

/** Runs commands that the page mentions in a sentence. Each must succeed and print its pattern. */
export function checkMentioned(
  page: string,
  shell: Shell,
  commands: Readonly<Record<string, RegExp>>,
): Promise<string[]> {
  const run = (command: string, wanted: RegExp) => async () => {
    assert.ok(textOf(page).includes(`\`${command}\``), "the page mentions it");
    assert.match(await done(shell, command), wanted);
  };
  return check(
    page,
    Object.fromEntries(Object.entries(commands).map(([command, wanted]) => [command, run(command, wanted)])),
  );
}

/** Runs a command that must succeed, and returns its output. */
export async function done(shell: Shell, text: string): Promise<string> {
  const { status, said } = await shell.run(text);
  assert.equal(status, 0, `${text}: ${said}`);
  return said;
}

/** Repeats the command until it prints this, and returns its output. */
export async function until(shell: Shell, text: string, wanted: RegExp): Promise<string> {
  for (const end = Date.now() + patienceMs; ; await sleep(3_000)) {
    const { said } = await shell.run(text);
    if (wanted.test(said)) return said;
    assert.ok(Date.now() < end, `${text} does not come to ${wanted}: ${said}`);
  }
}

/** Waits until the cluster has three voters and no problem. */
export const untilWell = (shell: Shell) =>
  until(shell, "lyceum cluster status", /( (leader|voter) .*){3}All is well/s);
