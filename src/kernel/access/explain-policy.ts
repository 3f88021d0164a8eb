/**
 * What a decision tells people who ask why. Nothing is decided from it: leave out a fact, and only the explanation gets
 * shorter.
 */
import type { Actor } from "../declare/actor.ts";

/** Something that a policy found before it decided. */
export interface Fact {
  /** The kind of thing: `person`, `course`, `material`. */
  readonly about: string;
  readonly id: string;
  /** What was found, in a word or two: `role: student`, `published: no`. Names that end in `At` have times. */
  readonly found: Readonly<Record<string, string | boolean | number | null>>;
}

/** One of several rules that a policy tried. */
export interface TriedRule {
  readonly claim: string;
  /** Why it said no. Null if it said yes. */
  readonly reason: string | null;
}

/** The part of a decision that explains it. */
export interface Reasons {
  readonly facts?: readonly Fact[];
  readonly rules?: readonly TriedRule[];
}

/** The same decision, with `earlier` reasons before its own. */
export function withReasons<Decided extends Reasons>(decision: Decided, earlier: Reasons): Decided {
  return {
    ...decision,
    facts: [...(earlier.facts ?? []), ...(decision.facts ?? [])],
    rules: [...(earlier.rules ?? []), ...(decision.rules ?? [])],
  };
}

/** The same decision, with what was found about one thing. */
export function withFact<Decided extends Reasons>(
  decision: Decided,
  about: string,
  id: string,
  found: Fact["found"],
): Decided {
  return withReasons(decision, { facts: [{ about, id, found }] });
}

/** The same decision, with what was found about the person who asks. */
export function withPersonFact<Decided extends Reasons>(
  decision: Decided,
  actor: Actor,
  found: Fact["found"],
): Decided {
  return actor.kind === "person" ? withFact(decision, "person", actor.personId, found) : decision;
}

/** The same decision, with the person's roles in the school. */
export function withSchoolRoles<Decided extends Reasons>(decision: Decided, actor: Actor): Decided {
  return actor.kind === "person"
    ? withPersonFact(decision, actor, { schoolRoles: actor.roles.join(", ") })
    : decision;
}
