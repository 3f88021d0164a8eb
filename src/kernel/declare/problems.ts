/** Explains what is wrong with an input, field by field, for the person who sent it. */

import type { z } from "zod";
import { translatable } from "#shared/languages.ts";
import { type Problem, Refusal } from "./errors.ts";

const problemsMax = 20;
/** Unknown field names come from outside, so long ones are cut in error messages. */
const fieldLengthMax = 100;

/**
 * Parses `input` by `schema`. Refuses with `invalid_input` and a problem for each invalid field. `stopsEarly` is for
 * large inputs: it stops at the first value that is missing or has the wrong type.
 */
export function parseInput<Schema extends z.ZodObject>(
  schema: Schema,
  input: unknown,
  { stopsEarly = false } = {},
): z.output<Schema> {
  const options = { reportInput: true, abortEarly: stopsEarly };
  const parsed = schema.safeParse(input, options);
  const problems = (
    parsed.success
      ? nullCharactersIn("", parsed.data)
      : parsed.error.issues.slice(0, problemsMax).flatMap(problemsOf)
  )
    .slice(0, problemsMax)
    .map(({ field, message }) => ({ field: shortened(field), message }));
  if (parsed.success && problems.length === 0) return parsed.data;
  const summary = problems
    .map(({ field, message }) => (field === "" ? message : `${field}: ${message}`))
    .join(" ");
  throw new Refusal("invalid_input", summary, { problems });
}

function shortened(field: string): string {
  return field.length > fieldLengthMax ? `${field.slice(0, fieldLengthMax)}…` : field;
}

/** Finds text with U+0000. PostgreSQL can't store it and SQLite measures it wrongly. */
function nullCharactersIn(field: string, value: unknown): Problem[] {
  if (typeof value === "string")
    return value.includes("\0") ? [{ field, message: "Can't contain the character U+0000." }] : [];
  if (value === null || typeof value !== "object") return [];
  return Object.entries(value).flatMap(([name, each]) => {
    const inner = field === "" ? name : `${field}.${name}`;
    return [...(name.includes("\0") ? nullCharactersIn(field, name) : []), ...nullCharactersIn(inner, each)];
  });
}

function problemsOf(issue: z.core.$ZodIssue): Problem[] {
  const field = issue.path.join(".");
  if (issue.code === "unrecognized_keys")
    return issue.keys.map((key) => ({
      field: field === "" ? key : `${field}.${key}`,
      message: "This field doesn't exist.",
    }));
  return [{ field, message: sentenceOf(issue) }];
}

function sentenceOf(issue: z.core.$ZodIssue): string {
  switch (issue.code) {
    case "invalid_type": {
      const expectation = types[issue.expected] ?? `Must be ${issue.expected}.`;
      return issue.input === undefined ? `${translatable("Required.")} ${expectation}` : expectation;
    }
    case "too_small":
      // Schemas can have their own messages.
      if (!issue.message.startsWith("Too small")) return ended(issue.message);
      return limitSentence(issue.origin, true, issue.minimum, issue.inclusive);
    case "too_big":
      if (!issue.message.startsWith("Too big")) return ended(issue.message);
      return limitSentence(issue.origin, false, issue.maximum, issue.inclusive);
    case "invalid_value":
      return `Must be one of: ${issue.values.map(String).join(", ")}.`;
    case "invalid_format":
      // Replaces the library's own messages. Schemas can have theirs.
      return (
        (issue.message.startsWith("Invalid ") ? formats[issue.format] : undefined) ?? ended(issue.message)
      );
    default:
      return ended(issue.message);
  }
}

const formats: Readonly<Record<string, string>> = {
  uuid: "Must be an id from another response, such as 01890a5d-ac96-774b-bcce-b302099a8057.",
  email: "Must be an email address, such as ada@school.example.",
  url: "Must be an address that starts with https:// or http://.",
};

function ended(message: string): string {
  return message.endsWith(".") ? message : `${message}.`;
}

/** Whole sentences, here and below, so that they can be translated. */
const types: Readonly<Record<string, string>> = {
  string: "Must be text.",
  number: "Must be a number.",
  int: "Must be a whole number.",
  boolean: "Must be true or false.",
  object: "Must be an object.",
  array: "Must be a list.",
  record: "Must be an object.",
};

function limitSentence(
  origin: string,
  isMinimum: boolean,
  count: number | bigint,
  isInclusive = true,
): string {
  const bound = isMinimum ? "at least" : "at most";
  if (origin === "string") return `Must have ${bound} ${count} ${count === 1 ? "character" : "characters"}.`;
  if (origin === "array" || origin === "set")
    return `Must have ${bound} ${count} ${count === 1 ? "entry" : "entries"}.`;
  const limit = count;
  return `Must be ${bound} ${limit}${isInclusive ? "" : " (but not equal to it)"}.`;
}
