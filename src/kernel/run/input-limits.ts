/**
 * The largest sensible size of an operation's input, from its schema. Transports check this before they parse, so that a
 * megabyte of nested lists sent to sign-in doesn't keep a node busy.
 */
import type { z } from "zod";
import type { JsonValue } from "#base/json.ts";
import { Refusal } from "../declare/errors.ts";

export interface InputLimits {
  readonly bytesMax: number;
  /** The maximum nesting of objects and lists. */
  readonly depthMax: number;
  /** The total number of fields and list entries. */
  readonly valuesMax: number;
}

/** The limit for any input. Files are uploaded separately. */
export const largestInput: InputLimits = { bytesMax: 1024 * 1024, depthMax: 32, valuesMax: 50_000 };
/** Smaller inputs cost nothing, and mistakes in them get an error that names the field. */
const smallestInput: InputLimits = { bytesMax: 16 * 1024, depthMax: 8, valuesMax: 1_000 };
/** JSON can need six bytes for a character (`\u00e9`). */
const bytesPerCharacter = 6;
const bytesPerNumber = 32;
const bytesAroundField = 4;

/** Limits for a schema: twice the largest valid input, so that only nonsense is refused here. */
export function inputLimitsOf(schema: z.ZodObject): InputLimits {
  const { bytesMax, depthMax, valuesMax } = sizeOf(schema, 0);
  return {
    bytesMax: between(smallestInput.bytesMax, 2 * bytesMax, largestInput.bytesMax),
    depthMax: between(smallestInput.depthMax, depthMax + 2, largestInput.depthMax),
    valuesMax: between(smallestInput.valuesMax, 2 * valuesMax, largestInput.valuesMax),
  };
}

function between(least: number, wanted: number, most: number): number {
  return Math.min(most, Math.max(least, wanted));
}

function sizeOf(type: z.core.$ZodType, depth: number): InputLimits {
  // A recursive schema has no largest input.
  if (depth > largestInput.depthMax) return largestInput;
  const inner = (each: z.core.$ZodType) => sizeOf(each, depth + 1);
  const { def } = (type as z.core.$ZodTypes)._zod;
  const lengthMax = lengthMaxOf(def.checks ?? []);
  switch (def.type) {
    case "string": {
      const isId = "format" in def && (def.format === "uuid" || def.format === "guid");
      return textOf(isId ? 40 : (lengthMax ?? largestInput.bytesMax) * bytesPerCharacter);
    }
    case "number":
    case "boolean":
    case "null":
      return textOf(bytesPerNumber);
    case "literal":
      return textOf(JSON.stringify(def.values).length);
    case "enum":
      return textOf(JSON.stringify(Object.values(def.entries)).length);
    case "optional":
    case "nullable":
    case "default":
    case "prefault":
    case "readonly":
    case "catch":
    case "nonoptional":
      return inner(def.innerType);
    case "pipe":
      return inner(def.in);
    case "union":
      return def.options.map(inner).reduce(larger, textOf(0));
    case "array":
      return within(inner(def.element), lengthMax ?? largestInput.valuesMax);
    case "object":
      return Object.entries(def.shape).reduce(
        (sum, [name, field]) => {
          const { bytesMax, depthMax, valuesMax } = inner(field);
          return {
            bytesMax: sum.bytesMax + name.length + bytesAroundField + bytesMax,
            depthMax: Math.max(sum.depthMax, depthMax + 1),
            valuesMax: sum.valuesMax + valuesMax,
          };
        },
        { bytesMax: 2, depthMax: 1, valuesMax: 1 },
      );
    default:
      return largestInput;
  }
}

/** The smallest maximum length of a text or list, or null. */
function lengthMaxOf(checks: readonly z.core.$ZodCheck[]): number | null {
  const lengths = checks.flatMap((each) => {
    const { def } = (each as z.core.$ZodChecks)._zod;
    if (def.check === "max_length") return [def.maximum];
    return def.check === "length_equals" ? [def.length] : [];
  });
  return lengths.length === 0 ? null : Math.min(...lengths);
}

function textOf(bytesMax: number): InputLimits {
  return { bytesMax: bytesMax + 2, depthMax: 0, valuesMax: 1 };
}

function larger(one: InputLimits, other: InputLimits): InputLimits {
  return {
    bytesMax: Math.max(one.bytesMax, other.bytesMax),
    depthMax: Math.max(one.depthMax, other.depthMax),
    valuesMax: Math.max(one.valuesMax, other.valuesMax),
  };
}

function within({ bytesMax, depthMax, valuesMax }: InputLimits, count: number): InputLimits {
  return { bytesMax: count * (bytesMax + 1) + 2, depthMax: depthMax + 1, valuesMax: count * valuesMax + 1 };
}

/** Whether `input` has more than `count` fields and list entries. Stops counting there. */
export function hasMoreValues(input: JsonValue, count: number): boolean {
  const open = [input];
  let values = 0;
  for (let value = open.pop(); value !== undefined; value = open.pop()) {
    if (value === null || typeof value !== "object") continue;
    const inner = Object.values(value);
    values += inner.length;
    if (values > count) return true;
    open.push(...inner.filter((each) => typeof each === "object"));
  }
  return false;
}

const [quote, backslash, comma] = [0x22, 0x5c, 0x2c];
const [openList, closeList, openObject, closeObject] = [0x5b, 0x5d, 0x7b, 0x7d];

/** Refuses JSON text that exceeds `limits`. Reads it once without parsing. */
export function requireModest(json: string, { depthMax, valuesMax }: InputLimits): void {
  let depth = 0;
  let values = 0;
  for (let at = 0; at < json.length; at++) {
    const code = json.charCodeAt(at);
    if (code === quote) at = endOfText(json, at);
    else if (code === comma) values++;
    else if (code === closeList || code === closeObject) depth--;
    else if (code === openList || code === openObject) {
      depth++;
      values++;
    }
    if (depth > depthMax)
      throw new Refusal("invalid_input", `The input can have at most ${depthMax} levels.`);
    if (values > valuesMax) throw new Refusal("too_large", `The input can have at most ${valuesMax} values.`);
  }
}

/** The end of the string that starts at `start`, or of the whole text if it isn't closed. */
function endOfText(json: string, start: number): number {
  let at = start + 1;
  for (; at < json.length; at++) {
    const code = json.charCodeAt(at);
    if (code === quote) break;
    if (code === backslash) at++;
  }
  return at;
}
