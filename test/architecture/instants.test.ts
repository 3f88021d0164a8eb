/**
 * Every moment in an operation's input is declared with `instantField`, which checks its range and accepts ISO 8601.
 */

import assert from "node:assert/strict";
import { test } from "node:test";
import type { z } from "zod";
import { slices } from "#app/slices.ts";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type DayMeans, dayMeaning, unwrapped } from "#kernel/declare/instant-field.ts";
import { parseInput } from "#kernel/declare/problems.ts";
import { readInstants } from "#kernel/run/typed-instants.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { createAuthenticator } from "#slices/identity/api.ts";
import { buildSchool } from "#slices/identity/fixtures.ts";

interface NumberField {
  readonly operation: string;
  /** The object with the field, to try values on it alone. */
  readonly within: z.ZodObject;
  readonly name: string;
  readonly day: DayMeans | null;
}

const fields = slices.flatMap((slice) =>
  slice.operations.flatMap(({ name, input }) =>
    wholeNumbersIn(input).map((field) => ({ ...field, operation: name })),
  ),
);
const instants = fields.filter(({ day }) => day !== null);
/** These are minutes of a day and the place of a mark in a sheet, not moments. */
const others = ["quietFrom", "quietUntil", "problems.saveSheet.at", "problems.proposeMarks.at"];

test("what is named like a moment is declared as one", () => {
  const undeclared = fields.filter(
    ({ operation, name, day }) =>
      day === null &&
      !others.includes(`${operation}.${name}`) &&
      /(^(at|from|to|until|since)|At|From|Until|Since)$/.test(name) &&
      !others.includes(name),
  );
  assert.deepEqual(
    undeclared.map(({ operation, name }) => `${operation}.${name}`),
    [],
  );
  assert(instants.length >= 25, `${instants.length} moments`);
});

test("seconds and microseconds are refused, with what to give instead", () => {
  for (const { operation, within, name } of instants)
    for (const value of [1_800_000_000, 1_800_000_000_000_000])
      assert.throws(
        () => parseInput(within.pick({ [name]: true } as never), { [name]: value }),
        (error) => error instanceof Refusal && /milliseconds since 1970/.test(error.message),
        `${operation}.${name}`,
      );
});

test("a moment may be a text: with an offset, by the clock of the course, or a day", async () => {
  const zone = async () => "Europe/Vienna";
  for (const { operation, within, name, day } of instants) {
    const read = async (text: string) =>
      new Date(((await readInstants(within, { [name]: text }, zone)) as Record<string, number>)[name] ?? 0);
    const where = `${operation}.${name}`;
    assert.equal((await read("2026-12-01T18:00:00-05:00")).toISOString(), "2026-12-01T23:00:00.000Z", where);
    assert.equal((await read("2026-07-01T18:00")).toISOString(), "2026-07-01T16:00:00.000Z", where);
    // Clocks change that night, so the day has 25 hours.
    const expected = day === "start" ? "2026-10-24T22:00:00.000Z" : "2026-10-25T22:59:59.999Z";
    assert.equal((await read("2026-10-25")).toISOString(), expected, where);
    await assert.rejects(read("next Friday"), /Must be a time, such as/, where);
    await assert.rejects(read("2026-02-30"), /Must be a time, such as/, where);
  }
});

test("a day is a day of the course that the input is about, whatever names it", async () => {
  const kernel = await openTestKernel({
    slices,
    authenticator: createAuthenticator,
  });
  try {
    const { instructor } = await buildSchool(kernel);
    const make = (name: string, input: JsonObject) =>
      kernel.must<Record<string, string>>(instructor.token, name, input);
    const { courseId = "" } = await make("courses.createCourse", {
      ...{ code: "TIME-1", term: "Autumn", title: "Time", timeZone: "Asia/Tokyo" },
    });
    const at = Date.UTC(2030, 0, 1);
    const { assignmentId = "" } = await make("assignments.createAssignment", {
      ...{ courseId, title: "One", pointsMax: 1 },
    });
    const { groupSetId = "" } = await make("courses.createGroupSet", { courseId, name: "Pairs" });
    const { items } = await kernel.must<{ items: { eventId: string }[] }>(
      instructor.token,
      "calendar.createEvent",
      { courseId, title: "Talk", startsAt: at, endsAt: at + 1 },
    );
    const read = async (name: string, input: JsonObject) => {
      const operation = present(kernel.kernel.registry.byName(name), name);
      return kernel.kernel.readInstants(operation, input);
    };
    const endInTokyo = Date.parse("2026-12-01T14:59:59.999Z");
    for (const [name, about, field] of [
      ["assignments.createAssignment", { courseId }, "dueAt"],
      ["assignments.updateAssignment", { assignmentId }, "dueAt"],
      ["courses.updateGroupSet", { groupSetId }, "signUpUntil"],
      ["calendar.updateEvent", { eventId: items[0]?.eventId ?? "" }, "endsAt"],
    ] as const)
      assert.deepEqual(await read(name, { ...about, [field]: "2026-12-01" }), {
        ...about,
        [field]: endInTokyo,
      });
    const ofSchool = await read("system.listAuditEntries", { from: "2026-12-01" });
    assert.deepEqual(ofSchool, { from: Date.parse("2026-11-30T23:00:00Z") });
  } finally {
    await kernel.close();
  }
});

function wholeNumbersIn(schema: z.ZodType): Omit<NumberField, "operation">[] {
  const bare = unwrapped(schema);
  if (bare.type === "array") return wholeNumbersIn((bare as z.ZodArray<z.ZodType>).element);
  if (bare.type !== "object") return [];
  const within = bare as z.ZodObject;
  return Object.entries(within.shape).flatMap(([name, field]) => {
    const inner = unwrapped(field as z.ZodType);
    return inner.type === "number" && (inner as z.ZodNumber).isInt
      ? [{ within, name, day: dayMeaning(inner) }]
      : wholeNumbersIn(field as z.ZodType);
  });
}
