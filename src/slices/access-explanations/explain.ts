/** Explains the decisions of policies, with rules and facts, for people and programs. */

import type { JsonObject } from "#base/json.ts";
import type { Database } from "#engines/store/port.ts";
import type { Fact } from "#kernel/access/explain-policy.ts";
import { databaseFor } from "#kernel/access/private-tables.ts";
import { decideOperation } from "#kernel/access/view.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import type { Operation } from "#kernel/declare/operation.ts";
import { type Decision, denyForbidden, denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { actsOfKind, nameThings } from "#kernel/declare/things.ts";
import { actorOfPerson, type Person, personById } from "#slices/identity/api.ts";
import type { DecidedAct, DecidedRule, Explanation, FoundFact } from "./schema.ts";

/** One question: whether an operation's policy allows someone to run it. */
export interface Asked {
  readonly act: string | null;
  readonly operation: Operation;
  readonly input: JsonObject;
}

export interface Asking {
  readonly db: Database;
  readonly slices: readonly Slice[];
  readonly now: number;
}

/** Decides which of the operations in `asked` the person can run, as if they were signed in with all their rights. */
export async function explain(
  { db, slices, now }: Asking,
  { person, thing, asked }: { person: Person; thing: Explanation["thing"]; asked: readonly Asked[] },
): Promise<Explanation> {
  const actor = await actorOf(db, person);
  const database = databaseFor(actor, db, slices);
  const acts: DecidedAct[] = [];
  const rules: DecidedRule[] = [];
  const facts: Fact[] = [];
  for (const { act, operation, input } of asked) {
    const question = { actor, input: input as never, database, now, slices, inDetail: true };
    const decision = await decideOperation(operation, question);
    acts.push({
      act,
      rule: operation.policy.claim,
      operation: operation.name,
      ...outcome(decision, operation, person),
    });
    for (const { claim, reason } of decision.rules ?? [])
      rules.push({ act, rule: claim, allowed: reason === null, reason });
    facts.push(...(decision.facts ?? []));
  }
  const titles = await nameThings(
    db,
    slices,
    facts.map(({ id }) => id),
  );
  const { id: personId, name, roles, active } = person;
  return {
    person: { personId, name, roles: roles.join(", "), active },
    thing,
    acts,
    rules,
    facts: distinctFacts(facts).map((fact) => ({ ...fact, title: titles.get(fact.id)?.title ?? fact.id })),
  };
}

/** The result: what the policy says, unless the thing is read-only or the account is deactivated. */
export function outcome(
  decision: Decision,
  { writes }: Pick<Operation, "writes">,
  { active }: Pick<Person, "active">,
): Pick<DecidedAct, "allowed" | "reason"> {
  if (!decision.allowed) return { allowed: false, reason: decision.message };
  if (!active) return { allowed: false, reason: "This account is deactivated, so no one can sign in to it." };
  if (writes && decision.closed !== null) return { allowed: false, reason: decision.closed.message };
  return { allowed: true, reason: null };
}

/** Each fact once, because several operations use the same ones. */
function distinctFacts(facts: readonly Fact[]): Omit<FoundFact, "title">[] {
  const distinct = new Map<string, Omit<FoundFact, "title">>();
  for (const { about, id, found } of facts)
    for (const [fact, value] of Object.entries(found)) {
      const isInstant = typeof value === "number";
      distinct.set(`${about} ${id} ${fact}`, {
        about,
        fact,
        found: isInstant ? null : wordOf(value),
        foundAt: isInstant ? value : null,
        id,
      });
    }
  return [...distinct.values()];
}

function wordOf(value: string | boolean | null): string | null {
  if (typeof value === "boolean") return value ? "yes" : "no";
  return value === "" ? null : value;
}

async function actorOf(db: Database, { id }: Person): Promise<Actor> {
  return (await actorOfPerson(db, id)) ?? { kind: "anonymous" };
}

export async function requirePerson(db: Database, personId: string): Promise<Person> {
  const person = await personById(db, personId);
  if (person === null) throw refusalOfDecision(denyNotFound("person"));
  return person;
}

/** What can be done with this kind of thing, as questions about one person. */
export function actsOf(
  slices: Asking["slices"],
  kind: string,
  about: { readonly id: string; readonly personId: string },
): Asked[] {
  return actsOfKind(slices, kind).map(({ act, operation, input }) => ({
    act,
    operation,
    input: input(about),
  }));
}

export const namesHidden = {
  ...denyForbidden(
    "This submission is graded anonymously, and the answer would reveal whose it is. Ask again when names are shown.",
  ),
  code: "names_hidden",
};
