/** Sends every command with every id. The inputs start from those of the authorization matrix, so new commands are included. */

import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { unwrapped } from "#kernel/declare/instant-field.ts";
import type { Result } from "#kernel/testing.ts";
import { codeOf, openTestKernel } from "#kernel/testing.ts";
import { uploadMissing } from "#shared/final-refusal.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { slices } from "../../src/app/slices.ts";
import { idsFor, idsIn, type TableRows } from "../../src/app/testing/known-ids.ts";
import { buildMatrixSchool } from "../all-slices/matrix-school.ts";
import type { Observations } from "./observe.ts";
import type { School } from "./school.ts";
import type { Person } from "./secret.ts";

/** A command's name, and the inputs to try. */
export type Commands = readonly (readonly [operation: string, inputs: readonly JsonObject[]])[];

/** They would end the session or the exam that is being tested, or only spend time on hashing passwords. */
const unsent = /^(?:identity|sso)\.|^quizzes\.submitAttempt$|^courses\.(?:previewAsStudent|viewAsStudent)$/;
const inputsMax = 30;
const versionMax = 6;
const textFields = ["text", "body", "title", "comment", "reason", "note", "name", "question"];

let examples: Promise<ReadonlyMap<string, JsonObject>> | undefined;

async function loadExamples() {
  const test = await openTestKernel({ slices, authenticator: createAuthenticator });
  const { inputs } = await buildMatrixSchool(test);
  const commands = test.kernel.registry.operations.filter(
    ({ kind, name }) => kind === "command" && !unsent.test(name),
  );
  await test.close();
  return new Map(commands.map(({ name }) => [name, inputs[name]?.() ?? {}]));
}

/** Each command with all ids that fit its fields. */
export async function commandsFor({ courseId, people }: School, rows: TableRows): Promise<Commands> {
  const known = idsIn(rows);
  const students = [people.student.id, people.classmate.id];
  const work = idsFor("activityId", known);
  const special: Readonly<Record<string, readonly string[]>> = {
    courseId: [courseId],
    personId: students,
    studentId: students,
    personIds: students,
    studentIds: students,
    columnId: work,
    workId: work,
  };
  examples ??= loadExamples();
  return [...(await examples)].map(([name, example]) => {
    let inputs = [example];
    for (const [field, value] of Object.entries(example)) {
      const ids = special[field] ?? (/Ids?$/.test(field) && field !== "uploadId" ? idsFor(field, known) : []);
      if (ids.length > 0)
        inputs = inputs.flatMap((input) =>
          ids.map((id) => ({ ...input, [field]: Array.isArray(value) ? [id] : id })),
        );
    }
    return [name, inputs.slice(-inputsMax)];
  });
}

/**
 * Sends one command with each input and, where they may, with each of its switches on and off. With `text`, that replaces all that
 * they write. Returns the answers.
 */
export async function send(
  school: School,
  person: Person,
  [operation, inputs]: Commands[number],
  text?: string,
): Promise<Observations> {
  const { test } = school;
  const { shape } = present(test.kernel.registry.byName(operation), operation).input;
  const switches = Object.keys(shape).filter((field) => unwrapped(shape[field]).type === "boolean");
  const variants: JsonObject[] = [
    {},
    ...switches.flatMap((field) => [{ [field]: true }, { [field]: false }]),
  ];
  const seen: Observations = new Map();
  for (const given of inputs)
    for (const variant of variants) {
      const input = { ...given, ...variant, ...(text !== undefined && withText(given, text)) };
      const call = (more: JsonObject) =>
        test.call(person.token, operation, { ...input, ...more }, person.options);
      let result = await call({});
      if (!isDenied(result) && "uploadId" in input)
        result = await call({ uploadId: await person.uploads(text ?? "My file") });
      for (let version = 0; version <= versionMax && codeOf(result) === "stale_version"; version++)
        result = await call({ version });
      seen.set(`${operation} ${JSON.stringify({ ...given, ...variant })}`, result);
      if (variant === variants[0] && isDenied(result)) break;
    }
  return seen;
}

const isDenied = (result: Result) =>
  "failure" in result &&
  ["forbidden", "not_found"].includes(result.failure.kind) &&
  result.failure.code !== uploadMissing;

function withText(input: JsonObject, text: string): JsonObject {
  const texts = textFields.filter((field) => typeof input[field] === "string").map((field) => [field, text]);
  return { ...Object.fromEntries(texts), ...("response" in input && { response: { text } }) };
}
