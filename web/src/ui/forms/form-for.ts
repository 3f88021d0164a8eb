/**
 * Connects fields to the input of an operation. The compiler checks their names, and the build fills in their limits and
 * choices (`src/app/input-rules.ts`). docs/design/add-a-page.md has an example.
 */
import type { FieldRule, Inputs } from "../../client/contract.ts";
import type { OwnKinds, OwnValues, PathIn, ValuesAt } from "./input-paths.ts";

/** Only a form hands these out, so a name that is typed by hand doesn't compile. */
export type FieldName = string & { readonly isDeclared: true };

/** Spread these into a field. Props after them win, such as `isRequired={false}` for a field that people can leave out. */
export type FieldProps = { readonly name: FieldName } & NonNullable<FieldRule["limits"]>;

type ChoiceIn<Value> = Extract<Value extends readonly (infer Item)[] ? Item : Value, string>;

export interface FormFor<Name, Values> {
  readonly operation: Name;
  readonly rules: Readonly<Record<keyof Values, FieldRule>>;
  /** The name and limits of a field. Give `row` in a list that the page keeps itself, so that errors find their row. */
  field(name: keyof Values & string, row?: number): FieldProps;
  /** The name and options of a field with fixed choices. */
  choice<Field extends keyof Values & string>(
    name: Field,
    labelOf: (value: ChoiceIn<Values[Field]>) => string,
  ): FieldProps & { readonly options: { value: ChoiceIn<Values[Field]>; label: string }[] };
  /** Only for the compiler. */
  readonly values?: Values;
}

/** What a form passes to `onSubmit`. */
export type ValuesOf<Form extends { readonly values?: unknown }> = NonNullable<Form["values"]>;

/**
 * Declares which fields of an operation people fill in. A nested one, such as `poll.options`, is named by its last part.
 * `own` adds fields that the input doesn't have in this form, such as minutes instead of an end time.
 */
export function formFor<
  Name extends keyof Inputs,
  Path extends PathIn<Inputs[Name]> = never,
  const Own extends OwnKinds = Record<never, never>,
>(
  operation: Name,
  fields: readonly Path[],
  own?: Own,
): FormFor<Name, ValuesAt<Inputs[Name], Path> & OwnValues<Own>>;
export function formFor(operation: string, fields: readonly unknown[], own: OwnKinds = {}): unknown {
  // The build has replaced each path with its rule.
  const all = [...fields, ...Object.entries(own).map(([path, kind]) => ({ path, kind }))] as FieldRule[];
  const rules = Object.fromEntries(
    all.map((rule) => [rule.path.slice(rule.path.lastIndexOf(".") + 1), rule]),
  );
  return {
    operation,
    rules,
    field: (name: string, row?: number) => ({
      name: row === undefined ? name : rules[name]?.path.replace(".", `.${row}.`),
      ...rules[name]?.limits,
    }),
    choice: (name: string, labelOf: (value: string) => string) => ({
      name,
      options: rules[name]?.choices?.map((value) => ({ value, label: labelOf(value) })),
    }),
  };
}

/**
 * The longest text or largest number that an input takes, for controls outside a form. For a list it's that of each item,
 * and `tags.length` is the number of items. The build replaces the call with the number.
 */
export function limitOf<Name extends keyof Inputs>(operation: Name, path: PathIn<Inputs[Name]>): number;
export function limitOf(operation: string, path: unknown): number {
  throw new Error(`The build didn't fill in the limit of ${path} in ${operation}.`);
}
