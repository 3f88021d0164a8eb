/** Calls every read with every input that a school has ids for, so that new reads are checked automatically. */
import { z } from "zod";
import { idsFor, type KnownIds } from "#app/testing/known-ids.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";

interface Shape {
  readonly type?: string | readonly string[];
  readonly enum?: readonly JsonValue[];
  readonly anyOf?: readonly Shape[];
  readonly maximum?: number;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
}

/** Values to try for a field, by its name or as `slice.operation.field`, if its type alone does not tell. */
export type Values = Readonly<Record<string, readonly (JsonValue | undefined)[]>>;

/** Operations with more inputs than this need their own values. */
const inputsMax = 800;

export function inputsOf(
  { input, name }: RegisteredOperation,
  known: KnownIds,
  values: Values,
): JsonObject[] {
  const shape = z.toJSONSchema(input, { io: "input" }) as Shape;
  let inputs: JsonObject[] = [{}];
  for (const [field, of] of Object.entries(shape.properties ?? {})) {
    const isRequired = shape.required?.includes(field) === true;
    const options = values[`${name}.${field}`] ?? values[field] ?? optionsOf(field, of, isRequired, known);
    inputs = inputs.flatMap((each) =>
      options.map((value) => (value === undefined ? each : { ...each, [field]: value })),
    );
  }
  if (inputs.length > inputsMax)
    throw new Error(`${name} has ${inputs.length} inputs to try: give values for one of its fields`);
  return inputs;
}

function optionsOf(
  field: string,
  shape: Shape,
  isRequired: boolean,
  known: KnownIds,
): readonly (JsonValue | undefined)[] {
  const absent = isRequired ? [] : [undefined];
  if (field.endsWith("Id")) return [...absent, ...idsFor(field, known)];
  if (shape.enum !== undefined) return shape.enum;
  if (shape.type === "boolean") return [false, true];
  // The largest page that is allowed.
  if (field === "limit") return [shape.maximum ?? undefined];
  return isRequired ? ["-"] : absent;
}
