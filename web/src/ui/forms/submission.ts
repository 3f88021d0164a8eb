/** What happens when people submit a form: it runs its command, or the page does something else with the values. */
import type { CommandInput, CommandName, CommandOutput } from "../../client/contract.ts";
import { runCommand } from "../../client/data.ts";
import type { FormFor } from "./form-for.ts";

/** The rest of a command's input. There is none if the form has values that the command doesn't take. */
export type Given<Name, Values> = Name extends CommandName
  ? Values extends Pick<CommandInput<Name>, keyof Values & keyof CommandInput<Name>>
    ? keyof Values extends keyof CommandInput<Name>
      ? Omit<CommandInput<Name>, keyof Values>
      : never
    : never
  : never;

interface ByCommand<Name, Values> {
  readonly form: FormFor<Name, Values>;
  /** The part of the input that people don't fill in, such as ids. */
  readonly given: NoInfer<Given<Name, Values>>;
  readonly onDone?: (output: NoInfer<Name extends CommandName ? CommandOutput<Name> : never>) => unknown;
  readonly onSubmit?: undefined;
}

interface ByPage<Name, Values> {
  /** Leave it out if the page keeps all values itself. */
  readonly form?: FormFor<Name, Values> | undefined;
  /** For derived values, or a choice of commands. Pass `key` to the command. Throws if the call fails. */
  readonly onSubmit: (values: NoInfer<Values>, key: string) => Promise<unknown>;
  readonly given?: undefined;
  readonly onDone?: undefined;
}

export type Submission<Name, Values> = ByCommand<Name, Values> | ByPage<Name, Values>;

/** Resolves with what `onSubmit` or `onDone` returns. */
export async function submit<Name, Values>(
  how: Submission<Name, Values>,
  values: Values,
  key: string,
): Promise<unknown> {
  if (how.onSubmit !== undefined) return how.onSubmit(values, key);
  // `Given` has checked these types where the form is used.
  const input = Object.assign({}, how.given, values) as never;
  const output = await runCommand(how.form.operation as never, input, key);
  return how.onDone?.(output);
}
