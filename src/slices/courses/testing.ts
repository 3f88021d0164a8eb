/**
 * Test scenarios about a course, for all slices: who asks, what exists, the outcome, what must stay hidden, and the
 * exact events. They run on both engines, but `npm test` turns people away only on SQLite.
 */

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { CourseAccess } from "#contributions/membership.ts";
import {
  type EngineChoice,
  eachEngine,
  onSqlite,
  type TestEngine,
} from "#engines/store/testing/each-engine.ts";
import type { Decision } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { migrationsOf } from "#kernel/tables.ts";
import { openTestKernel } from "#kernel/testing.ts";
import { activitiesSlice } from "#slices/activities/slice.ts";
import { gradingSlice } from "#slices/grading/slice.ts";
import { identitySlice } from "../identity/slice.ts";
import { coursesTaughtBy } from "./api.ts";
import { type BuiltCourse, buildCourse, type Persona, personas } from "./fixtures.ts";
import { coursesSlice } from "./slice.ts";

export interface Scenario<Operation extends string, Given extends object> {
  readonly operation: Operation;
  readonly as: Persona | "nobody";
  /** What the scenario is about, if actor and outcome don't say it. */
  readonly about?: string;
  /** What has happened before. Its events don't count. */
  given?(built: BuiltCourse): Promise<Given>;
  input(built: BuiltCourse, given: Given): JsonObject | Promise<JsonObject>;
  /** `done`, or the code of the refusal. */
  readonly outcome: string;
  output?(output: JsonObject, built: BuiltCourse, given: Given): void;
  /** What the refusal's sentence must contain. */
  readonly says?: RegExp;
  /** What must not appear anywhere in the answer. */
  hides?(built: BuiltCourse, given: Given): readonly string[];
  /** The types of the expected events in order. None if absent. */
  readonly events?: readonly string[];
  /** The policy refuses it, with the same queries that it runs for everyone. */
  readonly isTurnedAway?: boolean;
}

/** Runs the scenarios on each engine, in a school with one course. Each gets its own data. */
export function runScenarios<Operation extends string, Given extends object>(
  title: string,
  slices: readonly Slice[],
  scenarios: readonly Scenario<Operation, Given>[],
): void {
  eachCourse(title, slices, (built) => {
    for (const scenario of scenarios) {
      const declare = scenario.isTurnedAway ? onSqlite().test : test;
      declare(titleOf(scenario), () => runScenario(built(), scenario));
    }
  });
}

/** Sets up a school with a course for the tests in `define`, on each engine. */
export function eachCourse(
  title: string,
  slices: readonly Slice[],
  define: (built: () => BuiltCourse) => void,
  choice?: EngineChoice,
): void {
  const onEngine = (engine: TestEngine) => {
    let built: BuiltCourse | null = null;
    const closing: (() => Promise<void>)[] = [];
    before(async () => {
      const all = [
        ...new Set([
          identitySlice({ coursesTaughtBy }),
          coursesSlice,
          activitiesSlice,
          gradingSlice,
          ...slices,
        ]),
      ];
      const store = await engine.open(
        { after: (close) => closing.push(close) },
        { migrations: migrationsOf(all) },
      );
      const kernel = await openTestKernel({ slices: all, store });
      closing.unshift(kernel.close);
      built = await buildCourse(kernel);
    });
    after(async () => {
      for (const close of closing) await close();
    });
    define(() => present(built, "the school has been opened"));
  };
  eachEngine(title, onEngine, choice);
}

/**
 * Scenarios in which everyone but `allowed` is refused: members with `member`, outsiders with `not_found`. They share
 * their data, since a refusal changes nothing.
 */
export function turnedAway<Operation extends string, Given extends object>(
  what: Pick<Scenario<Operation, Given>, "operation" | "input" | "given">,
  allowed: readonly Persona[],
  member: "forbidden" | "not_found" = "forbidden",
): Scenario<Operation, Given>[] {
  const outside: readonly Persona[] = ["former", "otherInstructor", "outsider"];
  const { given } = what;
  const shared = { ...what, ...(given && { given: oncePerCourse(given.bind(what)) }), isTurnedAway: true };
  return [
    { ...shared, as: "nobody", outcome: "unauthenticated" },
    ...personas
      .filter((persona) => !allowed.includes(persona))
      .map((as) => ({ ...shared, as, outcome: outside.includes(as) ? "not_found" : member })),
  ];
}

function oncePerCourse<Given>(
  given: (built: BuiltCourse) => Promise<Given>,
): (built: BuiltCourse) => Promise<Given> {
  const known = new WeakMap<BuiltCourse, Promise<Given>>();
  return (built) => {
    const made = known.get(built) ?? given(built);
    known.set(built, made);
    return made;
  };
}

/** All kinds of access that a policy can meet, by name, for the matrices of each slice's decisions. */
const kindsOfAccess: Readonly<Record<string, CourseAccess>> = {
  outsider: { kind: "outsider" },
  admin: { kind: "administration", role: null },
  "admin who studies": { kind: "administration", role: "student" },
  instructor: { kind: "member", role: "instructor" },
  assistant: { kind: "member", role: "teaching_assistant" },
  student: { kind: "member", role: "student" },
  observer: { kind: "member", role: "observer" },
};

const denials = { unauthenticated: "sign in", forbidden: "no", not_found: "-" } as const;

/**
 * The decisions as text (yes, no, or `-` for as if it didn't exist): a row for each role, a column for each case.
 */
export function matrixOf(cases: Readonly<Record<string, (access: CourseAccess) => Decision>>): string {
  const width = Math.max(...Object.keys(cases).map((name) => name.length), "sign in".length) + 2;
  const line = (first: string, cells: readonly string[]) =>
    `${first.padEnd(20)}${cells.map((cell) => cell.padEnd(width)).join("")}`.trimEnd();
  return [
    line("", Object.keys(cases)),
    ...Object.entries(kindsOfAccess).map(([name, access]) =>
      line(
        name,
        Object.values(cases).map((decide) => {
          const decision = decide(access);
          return decision.allowed ? "yes" : denials[decision.kind];
        }),
      ),
    ),
  ].join("\n");
}

async function runScenario<Operation extends string, Given extends object>(
  built: BuiltCourse,
  scenario: Scenario<Operation, Given>,
): Promise<void> {
  const given = (await scenario.given?.(built)) ?? ({} as Given);
  const { test: kernel, people } = built;
  const input = await scenario.input(built, given);
  const before = (await kernel.events()).at(-1)?.position ?? 0;
  const token = scenario.as === "nobody" ? null : people[scenario.as].token;
  const result = await kernel.call(token, scenario.operation, input);
  const answer = JSON.stringify(result);
  assert.equal("failure" in result ? result.failure.code : "done", scenario.outcome, answer);
  if ("failure" in result && scenario.says !== undefined) assert.match(result.failure.message, scenario.says);
  if ("output" in result) scenario.output?.(result.output as JsonObject, built, given);
  for (const hidden of scenario.hides?.(built, given) ?? [])
    assert(!answer.includes(hidden), `the answer gives ${hidden} away: ${answer}`);
  const events = await kernel.events(before);
  assert.deepEqual(
    events.map(({ type }) => type),
    scenario.events ?? [],
  );
  for (const { type, data } of events)
    for (const { name, email } of Object.values(people))
      assert(
        !JSON.stringify(data).includes(name) && !JSON.stringify(data).includes(email),
        `${type} names a person`,
      );
}

function titleOf({
  operation,
  as,
  about,
  outcome,
}: Pick<Scenario<string, object>, "operation" | "as" | "about" | "outcome">): string {
  return [operation, "as", as, about, "→", outcome].filter(Boolean).join(" ");
}
