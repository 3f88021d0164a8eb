/** Updates the schema to this version if this node leads: one migration after the other, each alone in its entry. */
import { present } from "#base/assert.ts";
import type { EntryId, Proposal } from "#raft/entry.ts";
import { RaftRefused } from "#raft/port.ts";
import { NotLeader, OutcomeUnknown } from "../../../errors.ts";
import { isSoleVoter } from "../../replica/configurations.ts";
import type { Group } from "../../replica/group.ts";
import type { AppliedEntry } from "../batch.ts";
import type { Generation } from "../generation.ts";
import type { Report } from "../report.ts";
import type { Step, Trouble } from "../trouble.ts";
import { encodeMigration, runMigration } from "./migration.ts";
import type { Schema } from "./schema.ts";

export interface SchemaChangesOptions {
  readonly selfId: string;
  readonly schema: Schema;
  readonly trouble: Trouble;
  readonly report: Report;
}

/** What a change needs. */
export interface SchemaChangeContext {
  readonly group: Group;
  readonly generation: Generation;
  readonly schemaVersion: number;
  readonly placeOf: (id: EntryId) => AppliedEntry;
}

export class SchemaChanges {
  readonly #options: SchemaChangesOptions;

  constructor(options: SchemaChangesOptions) {
    this.#options = options;
  }

  /** Whether every voter knows this node's newest schema. Only then does the leader run the migrations. */
  isKnownToAll(group: Group): boolean {
    const { schema, selfId } = this.#options;
    const { configuration } = group.status;
    if (isSoleVoter(configuration, selfId)) return true;
    return configuration.members.every(
      ({ id, role }) =>
        role === "learner" || id === selfId || (group.factsOf(id)?.schemaKnown ?? -1) >= schema.count,
    );
  }

  isDue(group: Group): boolean {
    return this.#options.schema.next !== null && this.isKnownToAll(group);
  }

  /** Runs the next migration. Returns its place, or null if it failed. */
  async run({
    group,
    generation,
    schemaVersion,
    placeOf,
  }: SchemaChangeContext): Promise<AppliedEntry | null> {
    const { database } = generation.applyConnection;
    const migration = present(this.#options.schema.next, "a migration is due");
    const { term } = group.status;
    let step: Step = "command";
    try {
      database.exec("BEGIN IMMEDIATE");
      runMigration(database, migration, schemaVersion + 1);
      step = "log";
      const payload = encodeMigration(migration);
      const proposal: Proposal = { kind: "migration", schemaVersion, payload };
      const place = placeOf(await group.propose(proposal, term));
      step = "commit";
      generation.applier.commit(place);
      return place;
    } catch (error) {
      if (database.isTransaction) database.exec("ROLLBACK");
      if (step === "command") this.#cannotRun(migration.name, error);
      else this.#didNotGetThrough(step, error);
      return null;
    }
  }

  /** The migration itself is wrong. The store has not changed. */
  #cannotRun(name: string, error: unknown): void {
    this.#options.report({
      level: "error",
      event: "migration-failed",
      message: `Can't run the migration ${name}: ${String(error)}`,
      facts: { migration: name },
    });
    this.#options.schema.block(error);
  }

  /** Another leader will run it, or this one when it can. */
  #didNotGetThrough(step: Step, error: unknown): void {
    const { trouble, schema } = this.#options;
    const isPassing =
      error instanceof NotLeader || error instanceof OutcomeUnknown || error instanceof RaftRefused;
    if (!isPassing) trouble.refuse(step, error);
    if (trouble.reason !== null) schema.fail(trouble.unavailable(error));
  }
}
