/** Grows a valid input to the limits of its schema, one field at a time. */
import { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { requireModest } from "#kernel/run/input-limits.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";

/** The parts of JSON Schema that operations use. */
interface Shape {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Shape>>;
  readonly type?: string;
  readonly enum?: readonly JsonValue[];
  readonly format?: string;
  readonly pattern?: string;
  readonly anyOf?: readonly Shape[];
  readonly items?: Shape;
  readonly properties?: Readonly<Record<string, Shape>>;
  readonly required?: readonly string[];
  readonly minimum?: number;
  readonly maximum?: number;
  readonly maxLength?: number;
  readonly maxItems?: number;
}

/** Texts are made of one of these, repeated. All but the first are hard work for a parser. */
export const fillers = ["Cells divide and grow. ", "*a [b](<c `d $e _f ", "x", "> - 1. a\n"] as const;

/** How large the values of a field are made, as shares of their limits. */
interface Size {
  readonly lists: number;
  readonly texts: number;
  readonly filler: string;
}

/** Largest first. Limits on wholes refuse inputs in which every part is as large as it can be. */
const shares = [1, 0.5, 0.2, 0.05, 0.01, 0];
/** For texts and lists whose schema sets no limit. */
const unlimited = { maxLength: 500_000, maxItems: 10_000 };
const anyId = "01890a5d-ac96-774b-bcce-b302099a8057";

class TooLarge extends Error {}

/** The fields of an operation's input that can grow. */
export function growingFields(operation: RegisteredOperation): string[] {
  const root = shapeOf(operation);
  return Object.entries(root.properties ?? {})
    .filter(([name, field]) => {
      const shape = resolved(field, root);
      return shape.type === "array" || shape.type === "object" || isFreeText(name, shape);
    })
    .map(([name]) => name);
}

/** Versions of `input` with a larger `field` that a transport would let in, the largest first. */
export function* grownInputs(
  operation: RegisteredOperation,
  input: JsonObject,
  { field, filler }: { readonly field: string; readonly filler: string },
): Generator<JsonObject> {
  const root = shapeOf(operation);
  const seen = new Set<number>();
  for (const lists of shares)
    for (const texts of shares) {
      const value = grownValue(operation, { field, known: input[field], root }, { lists, texts, filler });
      const grown = { ...input, [field]: value ?? null };
      const json = JSON.stringify(grown);
      if (value === undefined || seen.has(json.length) || !fitsTransport(operation, json)) continue;
      seen.add(json.length);
      yield grown;
    }
}

/** An invalid input with as many mistakes as a transport lets in: every list is full of empty objects. */
export function mostMistakes(operation: RegisteredOperation, input: JsonObject): JsonObject {
  const root = shapeOf(operation);
  const { valuesMax, bytesMax } = operation.inputLimits;
  const empties = Array.from({ length: Math.min(valuesMax / 2, bytesMax / 3) - 100 }, () => ({}));
  function withList(given: Shape, known: JsonValue | undefined): JsonValue | null {
    const shape = resolved(given, root);
    if (shape.type === "array") return empties;
    for (const [name, field] of Object.entries(shape.properties ?? {})) {
      const value = withList(field, objectOrEmpty(known)[name]);
      if (value !== null) return { ...objectOrEmpty(known), [name]: value };
    }
    return null;
  }
  return objectOrEmpty(withList(root, input) ?? input);
}

/** Undefined if the value would be larger than the transport's limit. */
function grownValue(
  { inputLimits }: RegisteredOperation,
  { field, known, root }: { field: string; known: JsonValue | undefined; root: Shape },
  size: Size,
): JsonValue | undefined {
  let bytes = 0;
  let serial = 0;
  function grow(name: string, given: Shape, example: JsonValue | undefined): JsonValue {
    const shape = resolved(given, root);
    bytes += name.length + 4;
    if (bytes > inputLimits.bytesMax) throw new TooLarge();
    if (shape.type === "array") {
      const examples = Array.isArray(example) ? example : [];
      const length = Math.max(1, Math.floor((shape.maxItems ?? unlimited.maxItems) * size.lists));
      return Array.from({ length }, () => grow(name, shape.items ?? {}, examples[0]));
    }
    if (shape.type === "object") {
      const examples = objectOrEmpty(example);
      const fields = Object.entries(shape.properties ?? {}).filter(
        ([key, each]) =>
          key in examples || shape.required?.includes(key) || canGrow(key, resolved(each, root)),
      );
      return Object.fromEntries(fields.map(([key, each]) => [key, grow(key, each, examples[key])]));
    }
    if (!isFreeText(name, shape)) return example ?? smallValue(shape, ++serial);
    const length = Math.max(8, Math.floor((shape.maxLength ?? unlimited.maxLength) * size.texts));
    bytes += length;
    // Numbered, because many lists refuse the same text twice.
    return `${`${++serial} `.padEnd(length - 1, size.filler)}x`.slice(0, shape.maxLength);
  }
  try {
    return grow(field, root.properties?.[field] ?? {}, known);
  } catch (error) {
    if (error instanceof TooLarge) return undefined;
    throw error;
  }
}

function smallValue(shape: Shape, serial: number): JsonValue {
  if (shape.enum !== undefined) return shape.enum[0] ?? null;
  if (shape.type === "boolean") return false;
  if (shape.type === "string") return shape.format === "uuid" ? anyId : `a${serial}`;
  return Math.max(1, shape.minimum ?? 1);
}

function canGrow(name: string, shape: Shape): boolean {
  return (shape.type === "array" && !name.endsWith("Ids")) || isFreeText(name, shape);
}

function isFreeText(name: string, shape: Shape): boolean {
  const isNamed = shape.enum !== undefined || shape.format !== undefined || /Ids?$|^cursor$/.test(name);
  // A pattern with no maximum length describes a code or a name.
  return (
    shape.type === "string" && !isNamed && (shape.pattern === undefined || shape.maxLength !== undefined)
  );
}

function fitsTransport({ inputLimits }: RegisteredOperation, json: string): boolean {
  try {
    requireModest(json, inputLimits);
    return Buffer.byteLength(json) <= inputLimits.bytesMax;
  } catch {
    return false;
  }
}

function objectOrEmpty(value: JsonValue | undefined): JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? value : {};
}

/** The shape behind a reference, or the first of several. */
function resolved(shape: Shape, root: Shape): Shape {
  const inner =
    shape.$ref === undefined ? shape.anyOf?.[0] : root.$defs?.[shape.$ref.split("/").at(-1) ?? ""];
  return inner === undefined ? shape : resolved(inner, root);
}

const shapes = new Map<string, Shape>();

function shapeOf({ name, input }: RegisteredOperation): Shape {
  const shape = shapes.get(name) ?? (z.toJSONSchema(input, { io: "input" }) as Shape);
  shapes.set(name, shape);
  return shape;
}

/** The input that asks for the largest page. */
export function withLargestPage(operation: RegisteredOperation, input: JsonObject): JsonObject {
  const limit = shapeOf(operation).properties?.limit?.maximum;
  return limit === undefined ? input : { ...input, limit };
}
