/** Builds two schools that differ in what some people must not know, and compares what those people get. */

import assert from "node:assert/strict";
import { rowsOf } from "#app/testing/known-ids.ts";
import { commonWord } from "#app/testing/marked-course.ts";
import { dayMs } from "#base/time-units.ts";
import { forgetReadFiles } from "#engines/documents/testing.ts";
import type { Result } from "#kernel/testing.ts";
import { type Commands, commandsFor, send } from "./act.ts";
import { differencesOf, sharedIds } from "./differences.ts";
import { type Observations, observe, subscribe } from "./observe.ts";
import { School } from "./school.ts";
import type { Role, Secret } from "./secret.ts";
import { secretWord } from "./secret.ts";
import { type Targets, targetsOf } from "./targets.ts";

export interface Pair {
  /** Who tries to find out. */
  readonly spies: readonly (Role | "nobody")[];
  /** The schools differ in those that none of the spies may know. */
  readonly secrets: readonly Secret[];
  /** Whether they also differ in the texts of the marked course that the spies can't read. */
  readonly variesTexts: boolean;
  readonly isInExam?: true;
  /** Whether the spies also send every command, after they have read everything. */
  readonly acts?: true;
  /** Sends every command before the spies look, with other texts in each school. */
  readonly accomplice?: Role;
  /** For testing the test: the schools also differ in what the spies may know. */
  readonly variesAll?: true;
  /** Does the background work once after all secrets, and not after each. That is twice as fast, but only fit for comparing tables. */
  readonly settlesOnce?: true;
  /** The spies also look through these views: an operation that begins one, and whose it is. */
  readonly views?: readonly (readonly [operation: string, of: Role])[];
}

/** With `SECRET=ballot`, the schools only differ in secrets whose names match. The marked texts are named `texts`. */
const isChosen = (name: string) => new RegExp(process.env.SECRET ?? "").test(name);

/** Builds both schools, which `stack` closes, and finds what to ask them. */
export async function buildBoth(stack: AsyncDisposableStack, pair: Pair) {
  const [first, second] = [await build(stack, pair, false), await build(stack, pair, true)];
  const targets = targetsOf(first.school, [...first.rows, ...second.rows], first.feedTokens);
  return { first, second, targets, shared: sharedIds(first.rows, second.rows) };
}

/** One line for each answer to the spies that differs between the schools. It begins with the channel. */
export async function leaksOf(pair: Pair): Promise<string[]> {
  await using stack = new AsyncDisposableStack();
  const { first, second, targets, shared } = await buildBoth(stack, pair);
  const commands = pair.acts ? await commandsFor(first.school, [...first.rows, ...second.rows]) : [];
  for (const { school } of [first, second])
    for (const command of pair.accomplice === undefined ? [] : commands)
      await send(
        school,
        school.people[pair.accomplice ?? "student"],
        command,
        school === first.school ? commonWord : secretWord,
      );
  const [here, there] = [
    await spy(first, pair, targets, commands),
    await spy(second, pair, targets, commands),
  ];
  for (const [question, answer] of there) requireRealAnswer(pair, question, answer as Result);
  return differencesOf(here, there, shared);
}

/** These refusals would be the same in both schools, and hide what the read really says. */
function requireRealAnswer({ isInExam }: Pair, question: string, result: Result): void {
  if (!("failure" in result)) return;
  const { code, message } = result.failure;
  assert(code !== "rate_limited" && (code !== "closed_book" || isInExam), `${question}: ${message}`);
}

async function build(
  stack: AsyncDisposableStack,
  { spies, secrets, variesTexts, variesAll, accomplice, settlesOnce }: Pair,
  isSecond: boolean,
) {
  // Otherwise the jobs of the second school could end in another order.
  if (!settlesOnce) forgetReadFiles();
  const school = stack.use(await School.open());
  const { people, test } = school;
  const differs = (name: string, knownTo: readonly string[]) =>
    isSecond && isChosen(name) && (variesAll || !spies.some((role) => knownTo.includes(role)));
  // `as student` is only a session. Mail and exports belong to its person, who teaches.
  // The lock of an exam has ended by the time that mail is collected.
  const roles = spies
    .filter((role) => role !== "nobody" && role !== "as student")
    .filter(() => accomplice === undefined);
  const inboxes = [];
  for (const role of roles) inboxes.push({ role, ...stack.use(await subscribe(school, people[role])) });
  await school.addMarkedCourse((readers) => variesTexts && differs("texts", readers));
  // Exports and feeds are written when they are read, so they will have the secrets.
  const feedTokens = [];
  for (const role of roles) {
    await people[role].does("identity.exportPerson");
    if (role === "admin") await people.admin.does("identity.exportPerson", { personId: people.student.id });
    const { link = "" } = await people[role].does("calendar.openFeed");
    feedTokens.push(new URL(link).searchParams.get("token") ?? "");
  }
  await school.nextMinute();
  for (const each of secrets) {
    await school.add(each, differs(each.name, each.knownTo));
    if (settlesOnce && each !== secrets.at(-1)) school.alignClock();
    else await school.nextMinute();
  }
  const tables = test.kernel.registry.slices.flatMap((slice) => Object.keys(slice.tables));
  return { school, inboxes, feedTokens, rows: await rowsOf(test.kernel.store, tables) };
}

async function spy(
  { school, inboxes }: Awaited<ReturnType<typeof build>>,
  { spies, views = [] }: Pair,
  targets: Targets,
  commands: Commands,
) {
  const all: Observations = new Map();
  function note(who: string, seen: Observations): void {
    for (const [question, answer] of seen) all.set(`${question} (${who})`, answer);
  }
  for (const role of spies) {
    note(role, await observe(school, role === "nobody" ? null : school.people[role], targets));
    if (role === "nobody") continue;
    const person = school.people[role];
    for (const [operation, of] of views) {
      await person.does(operation, { personId: school.people[of].id });
      note(`${role} viewing as ${of}`, await observe(school, person, targets));
      await person.does("identity.endView");
    }
    for (const command of commands) note(role, await send(school, person, command));
  }
  // For reminders and the daily digest.
  school.test.clock.advance(dayMs);
  await school.nextMinute();
  await school.nextMinute();
  for (const { role, received } of inboxes) note(role, received());
  return all;
}
