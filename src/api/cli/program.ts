/**
 * The command line: a command for every operation, and shorter names for common ones. It uses a server over HTTP and
 * has no rules of its own.
 */
import { Command, CommanderError, Option } from "commander";
import { systemOnly } from "#kernel/declare/policy.ts";
import type { RegisteredOperation, Registry } from "#kernel/run/registry.ts";
import { signInByBrowser } from "./browser-sign-in.ts";
import { completionScript, shells } from "./completion.ts";
import { addComposed, type ComposedCommand } from "./composed-command.ts";
import { CliFailure, usageExit } from "./failure.ts";
import { type Flag, flagsOf, helpOf, placeholderOf } from "./flags.ts";
import { isPaged } from "./pages.ts";
import { type CommonOptions, type RunDependencies, useProfile } from "./run.ts";
import { runOperation } from "./run-operation.ts";
import { watchOf } from "./waiting.ts";

/** Short names for the most common operations. */
const aliases: Readonly<Record<string, string>> = {
  "sign-in": "identity.signIn",
  "sign-out": "identity.logout",
  "who-am-i": "identity.whoAmI",
};

/**
 * Operations that can be called by their group's name, with the field for the words after it: `lyceum search long
 * shadow` is `lyceum search search --text "long shadow"`.
 */
const groupWords: Readonly<Record<string, string>> = { "search.search": "text" };

/** A command for the node itself (`serve`, `cluster init`), run by the composition root. */
export interface NodeCommand {
  readonly name: string;
  readonly summary: string;
}

export interface CliDependencies extends RunDependencies {
  readonly version: string;
  /** Only for help and completion. The caller runs them. */
  readonly nodeCommands: readonly NodeCommand[];
  readonly composedCommands: readonly ComposedCommand[];
}

/** Runs a command line, without the program's name. Returns the exit status. */
export async function runCli(dependencies: CliDependencies, words: readonly string[]): Promise<number> {
  const { stderr, stdout } = dependencies.terminal;
  const wantsJson = words.includes("--json");
  let status = 0;
  try {
    const program = buildProgram(dependencies, words, (given) => {
      status = given;
    });
    await program.parseAsync([...words], { from: "user" });
    return status;
  } catch (error) {
    if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : usageExit;
    if (!(error instanceof CliFailure)) throw error;
    if (wantsJson) {
      const { code, message, problems, remedy } = error;
      stdout.write(`${JSON.stringify({ error: { code, message, problems, remedy } })}\n`);
    } else stderr.write(explain(error));
    return error.exitStatus;
  }
}

/** The error for people: the option, what is wrong, and what to do. */
function explain(error: CliFailure): string {
  const problems = error.problems.filter(({ field }) => field !== "");
  const lines =
    problems.length > 0
      ? problems.map(({ field, message }) => `  ${flagFor(field)}: ${message}`)
      : [`  ${error.message}`];
  const head = problems.length > 0 ? "Check your input:" : "That didn't work:";
  return [head, ...lines, ...(error.remedy === null ? [] : [error.remedy]), ""].join("\n");
}

function flagFor(field: string): string {
  const [first, ...rest] = field.split(".");
  const flag = `--${(first ?? "").replaceAll(/([A-Z])/g, "-$1").toLowerCase()}`;
  return rest.length === 0 ? flag : `${flag} (${field})`;
}

/** All commands from operations. */
function operationCommands(registry: Registry): readonly RegisteredOperation[] {
  return registry.operations.filter((operation) => operation.policy !== systemOnly);
}

function buildProgram(
  dependencies: CliDependencies,
  words: readonly string[],
  onStatus: (status: number) => void,
): Command {
  const program = new Command("lyceum")
    .description("Courses, materials, assignments and questions from the command line.")
    .version(dependencies.version)
    // Commands can have their own --version, such as the version of a course.
    .enablePositionalOptions()
    // Every command has options, so the help doesn't mention it each time.
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .showHelpAfterError("(add --help for help)")
    .exitOverride()
    .configureOutput({
      writeOut: (text) => void dependencies.terminal.stdout.write(text),
      writeErr: (text) => void dependencies.terminal.stderr.write(text),
    });
  const groups = new Map<string, Command>();
  for (const slice of dependencies.registry.slices)
    groups.set(slice.name, program.command(slice.name).description(slice.summary));
  for (const operation of operationCommands(dependencies.registry)) {
    const [group, name] = operation.cliCommand;
    const parent = groups.get(group);
    // Adding all of them takes a tenth of a second, and only completion needs that.
    const isNeeded = words.includes(group) || words.includes("completion");
    if (parent !== undefined && isNeeded) addOperation(dependencies, parent, { name, operation, onStatus });
  }
  for (const composed of dependencies.composedCommands) {
    const group = composed.words.length === 1 ? program : groups.get(composed.words[0]);
    if (group !== undefined) addComposed(dependencies, group, composed, onStatus);
  }
  for (const [alias, name] of Object.entries(aliases)) {
    const operation = dependencies.registry.byName(name);
    if (operation !== undefined) addOperation(dependencies, program, { name: alias, operation, onStatus });
  }
  program
    .command("use")
    .description(
      "Switches to another profile, which is a server and your session on it. Without a name, lists your profiles.",
    )
    .argument("[profile]", "the name of the profile")
    .option("--server <address>", "create the profile for this server")
    .action((name: string | undefined, options: { server?: string }) =>
      useProfile(dependencies, name, options.server),
    );
  program
    .command("completion")
    .description("Prints a script that adds tab completion to your shell.")
    .addArgument(program.createArgument("<shell>", "your shell").choices([...shells]))
    .action((shell: (typeof shells)[number]) => {
      dependencies.terminal.stdout.write(completionScript(shell, program, dependencies.nodeCommands));
    })
    .addHelpText("after", "\nFor example, add this to ~/.bashrc:\n  source <(lyceum completion bash)\n");
  program.addHelpText("after", nodeHelp(dependencies.nodeCommands));
  for (const [name, group] of groups) {
    const own = dependencies.nodeCommands.filter((each) => each.name.startsWith(`${name} `));
    group.addHelpText("after", nodeHelp(own));
  }
  return program;
}

function nodeHelp(commands: readonly NodeCommand[]): string {
  const lines = commands.map(({ name, summary }) => `  ${name.padEnd(15)} ${summary}\n`);
  return lines.length === 0 ? "" : `\nCommands to run on the server itself:\n${lines.join("")}`;
}

interface Added {
  readonly name: string;
  readonly operation: RegisteredOperation;
  readonly onStatus: (status: number) => void;
}

function addOperation(
  dependencies: CliDependencies,
  parent: Command,
  { name, operation, onStatus }: Added,
): void {
  const wordsField = groupWords[operation.name];
  const flags = flagsOf(operation).map((flag) =>
    flag.field === wordsField ? { ...flag, required: false } : flag,
  );
  const command = parent
    .command(name, { isDefault: wordsField !== undefined })
    .description(operation.summary);
  if (wordsField !== undefined) command.argument("[words...]", `the same as --${wordsField}`);
  for (const flag of flags) for (const option of optionsOf(flag)) command.addOption(option);
  if (operation.accepts === "blob")
    command
      .option("--file <path>", "the file to send, or - for standard input")
      .option("--file-name <name>", "the name of a file from standard input")
      .option("--upload-id <id>", "a finished upload to use instead of --file");
  if (operation.returns !== null && operation.returns !== "text")
    command
      .option(
        "--output <path>",
        operation.returns === "blob" || operation.returns === "archive"
          ? "where to save the file: a path, a folder, or - for standard output (default: its own name in this folder)"
          : "a folder to save the files in. Without it, no files are downloaded",
      )
      .option("--force", "replace existing files");
  command
    .option(
      "--input <file>",
      "read the input as JSON from a file, or from standard input with -. Other options override it",
    )
    .option(
      "--json",
      operation.kind === "stream" ? "print each chunk as a line of JSON" : "print the result as JSON",
    )
    .option(
      "--field <path>",
      "print only this field of the result, such as courseId, items.0.title or items.*.courseId",
    )
    .option("--quiet", "don't show progress")
    .option("--profile <name>", "use the server of this profile")
    .option("--server <address>", "use this server")
    .option("--ca <file>", "also trust this certificate authority (PEM)");
  const canUseBrowser = operation.name === aliases["sign-in"];
  if (canUseBrowser)
    command.option("--browser", "sign in through your browser, with single sign-on or a passkey");
  if (isPaged(operation)) command.option("--all", "get all pages in one result");
  if (watchOf(dependencies.registry, operation) !== null)
    command.option("--wait", "wait until the work in the background is done or needs a decision");
  if (operation.kind !== "read")
    command.option("--idempotency-key <key>", "with the same key, this is never done twice");
  command.action(async (...given: unknown[]) => {
    const [words, options] = wordsField === undefined ? [[], given[0]] : [given[0], given[1]];
    const text = (words as readonly string[]).join(" ");
    const all = {
      ...(options as Record<string, unknown> & CommonOptions),
      ...(wordsField === undefined || text === "" ? {} : { [wordsField]: text }),
    };
    if (canUseBrowser && all.browser === true) onStatus(await signInByBrowser(dependencies, operation, all));
    else onStatus(await runOperation(dependencies, operation, flags, all));
  });
  const examples = examplesOf(operation, flags, parent.parent === null ? name : `${operation.slice} ${name}`);
  if (examples !== "") command.addHelpText("after", examples);
}

function optionsOf(flag: Flag): Option[] {
  const description = [helpOf(flag), flag.required && flag.kind !== "secret" ? "(required)" : ""]
    .filter((part) => part !== "")
    .join(" ");
  const clear =
    flag.nullable || flag.list
      ? [new Option(`--clear-${flag.name}`, `remove the value of ${flag.name}`)]
      : [];
  if (flag.kind === "secret") return [];
  if (flag.kind === "boolean" && !flag.list)
    return [
      new Option(`--${flag.name}`, description),
      new Option(`--no-${flag.name}`, `the opposite of --${flag.name}`),
      ...clear,
    ];
  const value = flag.list ? `<${placeholderOf(flag)}...>` : `<${placeholderOf(flag)}>`;
  return [new Option(`--${flag.name} ${value}`, description), ...clear];
}

/** The operation's examples as command lines, and help on times and passwords if it has any. */
function examplesOf(operation: RegisteredOperation, flags: readonly Flag[], words: string): string {
  const secrets = flags.filter(({ kind }) => kind === "secret");
  const secret = secrets.some(({ required }) => required)
    ? "\nYou're asked for passwords, or they're read from standard input, one per line. They can't be given as options.\n"
    : secrets
        .map(({ field }) => `\nAdd ${field} to an --input document. Secrets can't be given as options.\n`)
        .join("");
  const times = flags.some(({ kind }) => kind === "instant")
    ? "\nEnter times as 2026-12-01T22:59Z, or as 2026-12-01T22:59 in the course's time zone. A day without a time means its start when something opens, and its end when something closes.\n"
    : "";
  const lines = operation.examples.map(({ summary, input }) => {
    const given = flags.flatMap((flag) => {
      const value = (input as Record<string, unknown>)[flag.field];
      if (value === undefined || flag.kind === "secret") return [];
      if (value === null || (Array.isArray(value) && value.length === 0)) return [`--clear-${flag.name}`];
      if (typeof value === "boolean") return [value ? `--${flag.name}` : `--no-${flag.name}`];
      const values = (Array.isArray(value) ? value : [value]).map((each) =>
        flag.kind === "instant" && typeof each === "number"
          ? new Date(each).toISOString().replace(/:\d\d\.\d+Z$/, "Z")
          : quoted(typeof each === "object" ? JSON.stringify(each) : String(each)),
      );
      return [`--${flag.name} ${values.join(" ")}`];
    });
    const file = operation.accepts === "blob" ? ["--file essay.pdf"] : [];
    return `  # ${summary}\n  lyceum ${[words, ...given, ...file].join(" ")}\n`;
  });
  return `${lines.length === 0 ? "" : `\nExamples:\n${lines.join("")}`}${times}${secret}`;
}

function quoted(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
