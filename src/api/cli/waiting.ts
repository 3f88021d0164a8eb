/**
 * Work that continues after the response, such as an import. The response then has a `state`, and the slice has a read
 * that returns it again. With `--wait`, a command calls that read until the work is done or needs a decision.
 */
import type { z } from "zod";
import type { JsonObject, JsonValue } from "#base/json.ts";
import type { RegisteredOperation, Registry } from "#kernel/run/registry.ts";

const firstPauseMs = 100;
const pauseMsMax = 2_000;

/** States of running work: `reading`, `applying`, `waiting`. */
const atWork = /ing$/;

/** The read to call, and its input. */
export interface Watch {
  readonly read: RegisteredOperation;
  inputOf(output: JsonObject): JsonObject;
}

/** The read that follows the work of `operation`, or null if there is none. */
export function watchOf(registry: Registry, operation: RegisteredOperation): Watch | null {
  if (!goesOn(operation.output)) return null;
  const read = registry.operations.find(
    (each) => each.kind === "read" && each.output === operation.output && idFieldOf(each) !== null,
  );
  const field = read === undefined ? null : idFieldOf(read);
  if (read === undefined || field === null) return null;
  return { read, inputOf: (output) => ({ [field]: output[field] ?? output.id ?? null }) };
}

/** Calls the read until the work stops. Returns the last result. */
export async function waitFor(
  first: JsonValue,
  ask: (output: JsonObject) => Promise<JsonValue>,
  wait: (durationMs: number) => Promise<void>,
): Promise<JsonValue> {
  let output = first;
  for (
    let pauseMs = firstPauseMs;
    atWork.test(stateOf(output));
    pauseMs = Math.min(pauseMs * 2, pauseMsMax)
  ) {
    await wait(pauseMs);
    output = await ask(output as JsonObject);
  }
  return output;
}

/** Whether the work failed. */
export function hasFailed(output: JsonValue): boolean {
  return stateOf(output) === "failed";
}

function stateOf(output: JsonValue): string {
  const isObject = typeof output === "object" && output !== null && !Array.isArray(output);
  if (!isObject) return "";
  // Work whose job has stopped would otherwise be awaited forever.
  if (["parked", "cancelled"].includes(stateOf(output.job ?? null))) return "failed";
  return typeof output.state === "string" ? output.state : "";
}

function goesOn(output: z.ZodType): boolean {
  const state = output.type === "object" ? (output as z.ZodObject).shape.state : undefined;
  return state?.type === "enum" && (state as z.ZodEnum).options.some((each) => atWork.test(String(each)));
}

/** The id field of a read that needs nothing else. */
function idFieldOf({ input }: RegisteredOperation): string | null {
  const [field, ...others] = Object.keys(input.shape);
  return field !== undefined && others.length === 0 && /Id$/.test(field) ? field : null;
}
