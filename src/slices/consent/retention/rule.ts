/** Kinds of records that a school can keep for a shorter time. The slice that owns them finds and deletes them. */
import type { Kysely } from "kysely";
import type { Database } from "#engines/store/port.ts";
import { type Contribution, contributionPoint } from "#kernel/contributions/point.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";

interface Limits {
  /** Stored and on the wire, so it never changes. The web app has the labels `retention.<kind>` and `.hint`. */
  readonly kind: string;
  readonly daysMin: number;
  /** The default. The slice enforces it itself, so a school can't keep them longer. Null for no limit. */
  readonly daysMax: number | null;
  /** How many `drop` can take in one step. */
  readonly atOnce: number;
}

interface RuleSpec<Tables, Row> extends Limits {
  /** At most `limit` records whose time began before this one, in milliseconds UTC. */
  expired(db: Kysely<Tables>, before: number, limit: number): Promise<readonly Row[]>;
  /** Deletes them, or parts of them. It's called again while they're still found. */
  drop(step: Step<Tables> & { readonly slices: readonly Slice[] }, rows: readonly Row[]): Promise<unknown>;
}

/** A rule without its types. */
export interface RetentionRule extends Limits {
  expired(database: Database, before: number, limit: number): Promise<readonly unknown[]>;
  drop(step: never, rows: readonly unknown[]): Promise<unknown>;
}

export const retentionRules = contributionPoint<RetentionRule>();

/** Declares a rule: `contributes: [retentionRuleFor<ChatTables>()({ … })]`. */
export function retentionRuleFor<Tables>() {
  return <Row>(spec: RuleSpec<Tables, Row>): Contribution => retentionRules(spec as unknown as RetentionRule);
}
