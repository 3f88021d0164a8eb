/** Plays terms from seeds, through Lyceum's real operations. See the README. */
import { randomUUID } from "node:crypto";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beginTerm, day } from "#app/releases/term/term.ts";
import { slices } from "#app/slices.ts";
import { startRunnerServer } from "#engines/sandbox/remote/server.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { scriptedRunner } from "#slices/autograders/fixtures.ts";
import { type Outcome, playTerm, termDays } from "./term.ts";

/**
 * A school plays this many terms, one after the other, within the year that its access tokens last. So a term's dates depend
 * only on its seed, and some include a night when the clocks change.
 */
const termsPerSchool = 32;

/** These only follow what happens, and their background work would take a third of the time. */
const followers = [
  "notifications",
  "search",
  "skills",
  "predictions",
  "recommendations",
  "practice",
  "progress",
  "tutor",
  "webhooks",
];
export const quietSlices = slices.map((slice: Slice) => ({
  ...slice,
  ...(followers.includes(slice.name) && { subscribers: [], schedules: [] }),
  // Starting a process for each term's exports would cost twice as much as the term.
  operations: slice.operations.map((operation) => ({ ...operation, heavy: false })),
}));

export async function* simulate(first: number, last: number): AsyncGenerator<Outcome> {
  const token = randomUUID();
  const runner = await startRunnerServer(scriptedRunner, {
    host: "127.0.0.1",
    port: 0,
    token,
    tls: null,
    onBug: console.error,
  });
  const settings = { LYCEUM_RUNNER_URL: `http://127.0.0.1:${runner.port}`, LYCEUM_RUNNER_TOKEN: token };
  try {
    for (let seed = first; seed <= last;) {
      await using folder = await mkdtempDisposable(join(tmpdir(), "lyceum-grade-simulator-"));
      const school = await beginTerm(folder.path, settings, quietSlices);
      try {
        await school.takeOverClock();
        const { clock } = school.school();
        do {
          clock.skipTo(day((seed % termsPerSchool) * termDays, 12));
          yield await playTerm(school, seed);
        } while (++seed <= last && seed % termsPerSchool > 0);
      } finally {
        await school.close();
      }
    }
  } finally {
    await runner.close();
  }
}

export const reportOf = ({ seed, story, disagreements }: Outcome) =>
  [`Seed ${seed}`, ...story, ...disagreements.map((line) => `Seed ${seed} disagrees: ${line}`)].join("\n");
