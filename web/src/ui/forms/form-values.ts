/** Turns what people entered into the values that an operation takes. */
import { numberIn } from "../../../../src/shared/text/typed-number.ts";
import type { FieldRule } from "../../client/contract.ts";

/** What one control holds. The text of a checkbox is empty unless it's checked. */
interface Entry {
  readonly name: string;
  readonly text: string;
  readonly isRequired: boolean;
}

/** The controls that people can use now. A field that sends something other than it shows has `data-sends`. */
export function entriesOf(form: HTMLFormElement): Entry[] {
  return [...form.querySelectorAll<HTMLInputElement>("[name]:enabled")].map((control) => {
    const { name, type, checked, value, required } = control;
    const sent = control.closest<HTMLElement>("[data-sends]")?.dataset.sends ?? value;
    const isBox = type === "checkbox" || type === "radio";
    return { name, text: isBox && !checked ? "" : sent, isRequired: required };
  });
}

/** A field that isn't on the screen is left out if the input allows that. Otherwise it counts as empty. */
export function valuesOf(rules: Readonly<Record<string, FieldRule>>, entries: readonly Entry[]): object {
  const values = Object.entries(rules).map(([name, rule]) => {
    const own = entries.filter((entry) => entry.name === name);
    return [name, own.length === 0 && rule.isOptional ? undefined : fieldValue(rule, own)];
  });
  return Object.fromEntries(values.filter(([, value]) => value !== undefined));
}

function fieldValue({ kind, isNullable, isOptional, limits }: FieldRule, entries: readonly Entry[]): unknown {
  const text = entries.map((entry) => entry.text).join("\n");
  if (kind === "boolean") return text !== "";
  // The lines of a text, or the checked boxes.
  if (kind === "list") return linesIn(text);
  // Spaces in a required field are sent, so that the server refuses them.
  if (text.trim() === "" && !entries[0]?.isRequired) {
    if (isNullable) return null;
    if (isOptional && limits?.isRequired) return undefined;
  }
  if (kind === "json") return JSON.parse(text);
  return kind === "number" ? numberIn(text) : text;
}

/** The lines that aren't empty, trimmed. */
export function linesIn(text: string): string[] {
  return text.split("\n").flatMap((line) => line.trim() || []);
}
