/** Follows a page as its reader would: runs each command as written, and compares what it prints with `expected/`. */
import { Transcript } from "./expected.ts";
import { commandsOf } from "./page.ts";
import type { Outcome, Shell } from "./shell.ts";

/** How to run a command, found by its first words. Commands without a note run unchanged. */
export interface Note {
  readonly begins: string;
  /** Why it is not run. */
  readonly notRun?: string;
  /** What the page tells the reader to do first. */
  readonly before?: () => unknown;
  /** What the reader replaces, such as an example token. */
  readonly instead?: () => Readonly<Record<string, string>>;
  /** What the reader types when asked. */
  readonly typed?: string;
  /** What must be true afterwards. */
  readonly after?: (outcome: Outcome) => unknown;
}

/** The pages that have been tested so far. */
export const followed = new Set<string>();

/** These run until Ctrl-C. */
const isServer = /\b(npm start|npm run cluster|lyceum serve)\b/;

/** Returns the problems with the page or the program. `at` is the reader's machine, or a function that returns it. */
export async function follow(
  page: string,
  at: Shell | (() => Shell),
  notes: readonly Note[] = [],
): Promise<string[]> {
  followed.add(page);
  const started = performance.now();
  const commands = commandsOf(page);
  const shell = typeof at === "function" ? at : () => at;
  const transcript = new Transcript(page);
  const faults = notes
    .filter(({ begins }) => !commands.some((text) => text.startsWith(begins)))
    .map(({ begins }) => `${page} has no command that begins with: ${begins}`);
  const notRun: string[] = [];
  for (const written of commands) {
    const note = notes.find(({ begins }) => written.startsWith(begins));
    if (note?.notRun !== undefined) {
      notRun.push(`${written}\n      ${note.notRun}`);
      continue;
    }
    try {
      await note?.before?.();
      const text = Object.entries(note?.instead?.() ?? {}).reduce(
        (so, [from, to]) => so.replaceAll(from, to),
        written,
      );
      const isServing = isServer.test(written);
      const outcome = isServing ? await shell().serve(text) : await shell().run(text, note?.typed);
      if (outcome.status !== 0) throw new Error(`exit status ${outcome.status}: ${outcome.said}`);
      const [, variable] = /^(\w+)=\$\(/.exec(text) ?? [];
      if (variable !== undefined && (await shell().run(`test -n "$${variable}"`)).status !== 0)
        throw new Error(`${variable} is empty`);
      // A server only has to listen, which was checked above.
      if (!isServing) transcript.add(written, outcome.said);
      await note?.after?.(outcome);
    } catch (error) {
      const fault = `${page}: ${written}\n${error instanceof Error ? error.message : error}`;
      // Print it now, because a page takes minutes.
      console.error(fault);
      faults.push(fault);
    }
  }
  faults.push(...transcript.close());
  const seconds = ((performance.now() - started) / 1_000).toFixed(0);
  console.log(`  ${page}: ${commands.length - notRun.length} commands run, ${seconds} s`);
  for (const each of notRun) console.log(`    not run: ${each}`);
  return faults;
}
