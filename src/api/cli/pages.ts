/** Results with pages: all of them together with `--all`, otherwise a hint on how to continue. */
import { isJsonObject, type JsonObject, type JsonValue } from "#base/json.ts";
import type { RegisteredOperation } from "#kernel/run/registry.ts";

/** Whether `operation` returns pages. */
export function isPaged(operation: RegisteredOperation): boolean {
  const { input, output } = operation;
  return "cursor" in input.shape && "shape" in output && "nextCursor" in (output.shape as object);
}

/** The cursor of the next page, or null. */
export function nextCursorOf(output: JsonValue): string | null {
  const isObject = typeof output === "object" && output !== null && !Array.isArray(output);
  const cursor = isObject ? output.nextCursor : null;
  return typeof cursor === "string" && cursor !== "" ? cursor : null;
}

/** `first` and all pages after it. */
export async function withAllPages(
  first: JsonValue,
  next: (cursor: string) => Promise<JsonValue>,
): Promise<JsonValue> {
  let whole = first;
  for (let cursor = nextCursorOf(first); cursor !== null;) {
    const page = await next(cursor);
    whole = joined(whole as JsonObject, page as JsonObject);
    const after = nextCursorOf(page);
    // Stops if a server returns the same page again.
    cursor = after === cursor ? null : after;
  }
  return whole;
}

export function moreHint(cursor: string): string {
  return `There are more results. Use --all to get everything, or --cursor ${cursor} to continue.\n`;
}

/** Joins lists, maps and texts of two pages. Other values stay the same. */
function joined(whole: JsonObject, page: JsonObject): JsonObject {
  const both: JsonObject = { ...whole };
  for (const [name, value] of Object.entries(page)) {
    const before = whole[name];
    if (Array.isArray(before) && Array.isArray(value)) both[name] = [...before, ...value];
    else if (isJsonObject(before) && isJsonObject(value)) both[name] = { ...before, ...value };
    else if (/^(text|csv)$/.test(name) && typeof before === "string") both[name] = before + String(value);
    else both[name] = value;
  }
  return both;
}
