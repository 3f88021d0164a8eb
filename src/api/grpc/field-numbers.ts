/**
 * Field numbers identify fields in messages. Each is assigned once, kept in a committed file, and never used again, so
 * that clients with any older contract still work.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { FieldType, WireContract, WireEnum, WireField, WireMessage } from "./wire-model.ts";

/** By the full name of a message or enum, then by field or value: `3 optional string`. */
export type FieldNumbers = Record<string, Record<string, string>>;

const fieldNumbersPath = join(import.meta.dirname, "../../../proto/field-numbers.json");

export function readFieldNumbers(): FieldNumbers {
  return JSON.parse(readFileSync(fieldNumbersPath, "utf8")) as FieldNumbers;
}

/**
 * Assigns the next free numbers to new fields and keeps all others. Throws if a field has changed its type, because old
 * clients would misread it.
 */
export function assignFieldNumbers(contract: WireContract, known: FieldNumbers): FieldNumbers {
  const numbers: FieldNumbers = Object.fromEntries(
    Object.entries(known).map(([name, fields]) => [name, { ...fields }]),
  );
  const assign = (owner: string, names: readonly { readonly name: string; readonly type: string }[]) => {
    const fields = numbers[owner] ?? {};
    numbers[owner] = fields;
    let last = Math.max(0, ...Object.values(fields).map(numberIn));
    for (const { name, type } of names) {
      const entry = fields[name];
      if (entry === undefined) fields[name] = `${++last} ${type}`;
      else if (entry !== `${numberIn(entry)} ${type}`)
        throw new Error(
          `${owner}.${name} was "${entry}" and would become "${type}", which old clients would misread. Give the new field a new name.`,
        );
    }
  };
  const message = (one: WireMessage): void => {
    assign(
      one.name,
      one.fields.map((field) => ({ name: field.name, type: typeText(field) })),
    );
    one.enums.forEach(enumeration);
    one.messages.forEach(message);
  };
  const enumeration = (one: WireEnum) =>
    assign(
      one.name,
      one.values.map(({ name }) => ({ name, type: "value" })),
    );
  for (const service of contract.services) service.messages.forEach(message);
  contract.nouns.forEach(message);
  contract.nounEnums.forEach(enumeration);
  return numbers;
}

export function numberIn(entry: string): number {
  return Number.parseInt(entry, 10);
}

/** The type as it matters in messages: the kind, whether it repeats, and whether it can be missing. */
function typeText(field: WireField): string {
  const presence = hasPresenceBit(field) ? "optional " : "";
  return `${presence}${shapeText(field.type)}`;
}

/** Whether the field is `optional` in the `.proto` file. */
export function hasPresenceBit(field: WireField): boolean {
  const { shape, of } = field.type;
  return (
    shape === "one" &&
    of.kind !== "message" &&
    of.kind !== "json" &&
    field.absence !== "never" &&
    field.oneof === null
  );
}

function shapeText({ shape, of }: FieldType): string {
  const single = of.kind === "message" ? of.message.name : of.kind === "enum" ? of.enum.name : of.kind;
  return shape === "one" ? single : `${shape} of ${single}`;
}
