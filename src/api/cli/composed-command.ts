/**
 * Commands that combine several operations, ask questions, or prepare the result for people. The composition root lists
 * them. Like everything here, they only use operations.
 */
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline/promises";
import type { Command } from "commander";
import { present } from "#base/assert.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { Registry } from "#kernel/run/registry.ts";
import { requestOperation } from "./client.ts";
import { CommandKeys } from "./command-keys.ts";
import { usage } from "./failure.ts";
import { showStream, viewFor } from "./live-view.ts";
import { render } from "./render.ts";
import { type CommonOptions, openRun, type Run, type RunDependencies } from "./run.ts";
import { callOnce } from "./run-operation.ts";
import { columnsOf, type Terminal } from "./terminal.ts";

export interface ComposedCommand {
  /** `lyceum cluster status` is `["cluster", "status"]`. The first of two words is the name of a slice. */
  readonly words: readonly [group: string, name: string] | readonly [name: string];
  readonly summary: string;
  /** The command's argument: its name and description. A name that ends in `...` takes all the words. */
  readonly takes?: { readonly name: string; readonly about: string; readonly optional?: true };
  readonly options: readonly { readonly flags: string; readonly about: string }[];
  /** Asks for confirmation, unless `--yes` is given. */
  readonly asks?: true;
  /** Returns the exit status. Throws `CliFailure`. */
  readonly run: (hands: Hands, given: Given) => Promise<number>;
}

export interface Given {
  readonly operand: string | undefined;
  /** The argument as separate words, so that file names with spaces stay intact. */
  readonly operands: readonly string[];
  readonly options: Readonly<Record<string, unknown>>;
}

/** What a composed command can use. */
export interface Hands {
  /** Calls an operation as the signed-in person, with the file at `path` if it accepts one. */
  call(operation: string, input: JsonObject, path?: string): Promise<JsonValue>;
  /** Calls a stream and prints its chunks. People see the `text` or `progress` that `forPeople` makes of each. */
  stream<Chunk>(
    operation: string,
    input: JsonObject,
    forPeople: (chunk: Chunk) => JsonObject | null,
  ): Promise<void>;
  /** Calls a stream and returns all its chunks. After `signal`, it throws at the next one. */
  collect(operation: string, input: JsonObject, signal: AbortSignal): Promise<JsonObject[]>;
  /** The address of the school, for links. */
  readonly server: string;
  /** Prints the result: `value` for programs, `text` (or a card of `value`) for people. */
  show(value: JsonValue, text?: string): void;
  /** Tells people about the progress. Programs don't see this. */
  say(text: string): void;
  /** Asks a yes or no question. Ends the command if the answer is no. */
  confirm(question: string): Promise<void>;
  wait(durationMs: number): Promise<void>;
  now(): number;
}

/** Adds `composed` to the group of its slice. */
export function addComposed(
  dependencies: RunDependencies & { readonly registry: Registry },
  group: Command,
  composed: ComposedCommand,
  onStatus: (status: number) => void,
): void {
  const command = group.command(composed.words[1] ?? composed.words[0]).description(composed.summary);
  const { takes } = composed;
  if (takes !== undefined)
    command.argument(takes.optional === true ? `[${takes.name}]` : `<${takes.name}>`, takes.about);
  for (const { flags, about } of composed.options) command.option(flags, about);
  if (composed.asks === true) command.option("--yes", "don't ask for confirmation");
  command
    .option("--json", "print the result as JSON")
    .option("--profile <name>", "use the server of this profile")
    .option("--server <address>", "use this server")
    .action(async (...given: unknown[]) => {
      const operands = takes === undefined || given[0] === undefined ? [] : [given[0]].flat().map(String);
      const operand = operands.length === 0 ? undefined : operands.join(" ");
      const options = given[takes === undefined ? 0 : 1] as Record<string, unknown> & CommonOptions;
      const run = await openRun(dependencies, options);
      const keys = new CommandKeys(run);
      onStatus(
        await keys.during(() =>
          composed.run(handsFor(dependencies, run, keys, options), { operand, operands, options }),
        ),
      );
    });
}

function handsFor(
  dependencies: RunDependencies & { readonly registry: Registry },
  run: Run,
  keys: CommandKeys,
  options: Record<string, unknown> & CommonOptions,
): Hands {
  const { terminal } = dependencies;
  const { client, session, server } = run;
  const named = (name: string) =>
    present(dependencies.registry.byName(name), `there is an operation ${name}`);
  const request = (name: string, input: JsonObject) =>
    requestOperation(client, session, named(name), { input, idempotencyKey: randomUUID() });
  return {
    server,
    call: async (name, input, file) =>
      (await callOnce(run, keys, { operation: named(name), input, file })).output,
    async stream(name, input, forPeople) {
      const response = await request(name, input);
      const view = viewFor(terminal, options);
      await showStream(terminal, response, {
        ...view,
        show(chunk) {
          const shown = options.json === true ? chunk : forPeople(chunk as never);
          if (shown !== null) view.show(shown);
        },
      });
    },
    async collect(name, input, signal) {
      const chunks: JsonObject[] = [];
      await showStream(terminal, await request(name, input), {
        show(chunk) {
          signal.throwIfAborted();
          chunks.push(chunk);
        },
      });
      return chunks;
    },
    show(value, text) {
      terminal.stdout.write(
        options.json === true
          ? `${JSON.stringify(value, null, 2)}\n`
          : (text ?? render(value, columnsOf(terminal))),
      );
    },
    say(text) {
      if (options.json !== true) terminal.stderr.write(text);
    },
    confirm: (question) => (options.yes === true ? Promise.resolve() : confirm(terminal, question)),
    wait: terminal.wait,
    now: terminal.now,
  };
}

/** Asks on the terminal. Without one, it tells the user about `--yes`. */
export async function confirm(terminal: Pick<Terminal, "stdin" | "stderr">, question: string): Promise<void> {
  if (terminal.stdin.isTTY !== true) throw usage(question, "Nothing was done. To confirm, add --yes.");
  const lines = createInterface({ input: terminal.stdin, output: terminal.stderr });
  try {
    const answer = await lines.question(`${question} [y/N] `);
    if (!/^y(es)?$/i.test(answer.trim())) throw usage("Nothing was done.");
  } finally {
    lines.close();
  }
}
