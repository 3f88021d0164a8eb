/**
 * OneRoster's academic sessions as terms. In a district, each school has its own "Semester 2", but the name of a term is
 * unique here. So the first session with a name decides the term's name and dates, and later ones share that term.
 */
import type { Kysely } from "kysely";
import { foldKey } from "#slices/courses/api.ts";
import { loadRecords, records, selectExternalIds, syncedOf } from "../external-ids.ts";
import type { Fields, Plan } from "../stored-values.ts";
import type { ExternalIdsTable, RostersTables } from "../tables.ts";
import { Comparison, type Known, type Line } from "./compare.ts";
import { areEqual } from "./decide.ts";
import type { FileRecord } from "./read-records.ts";

type Db = Kysely<RostersTables>;

/** The name of a session's term, with the session's own dates. */
interface Session {
  readonly externalId: string;
  readonly term: string;
  readonly firstDay: string;
  readonly lastDay: string;
}

const latestFirst = (one: Session, other: Session) => other.lastDay.localeCompare(one.lastDay);

/** Compares the sessions of a roster with Lyceum, and then says when its classes run. */
export class Sessions {
  readonly terms = new Comparison("term");
  /** What this roster or an earlier one says, by external id. */
  readonly #said = new Map<string, Fields>();
  readonly #parents = new Map<string, string>();
  /** The terms of earlier lines, by their folded name in the file. */
  readonly #named = new Map<string, Known>();

  /** The lines for the next records of the file. */
  async compare(db: Db, chunk: readonly FileRecord[]): Promise<Line[]> {
    const lines: Line[] = [];
    for (const record of chunk) {
      const { externalId, fields } = record;
      if (fields === null || this.#said.has(externalId)) {
        lines.push(...(await this.terms.compare(db, [record])));
        continue;
      }
      lines.push(...(await this.#linesFor(db, record, fields)));
      this.#said.set(externalId, fields);
      this.#parents.set(externalId, record.partOf ?? "");
      const term = this.terms.known.get(externalId);
      if (term !== undefined) this.#named.set(foldKey(fields.name ?? ""), term);
    }
    return lines;
  }

  async #linesFor(db: Db, record: FileRecord, fields: Fields): Promise<Line[]> {
    const row = await selectExternalIds(db, "term")
      .where("external_id", "=", record.externalId)
      .executeTakeFirst();
    const [own, base] = [await loadTerm(db, row?.record_id), syncedOf(row)];
    const keepsTerm = own !== undefined && (base === null || base.name === fields.name);
    const term = keepsTerm ? own : await this.#namesake(db, fields);
    const isOwn = term === undefined || term.id === own?.id;
    if (isOwn && !base?.isShared) return this.terms.compare(db, [record]);
    // A session that shared a term and has a new name now gets its own, instead of renaming everyone's.
    if (term === undefined) return this.terms.compareAsNew(db, record, fields);
    const plan: Plan = {
      id: term.id,
      before: null,
      after: term.id === null ? term.fields : {},
      synced: { ...fields, isShared: "yes" },
      parents: undefined,
    };
    return this.terms.share(record, term, keepsTerm && areEqual(fields, base) ? null : plan);
  }

  /** The term with this name that another session has. */
  async #namesake(db: Db, fields: Fields): Promise<Known | undefined> {
    const earlier = this.#named.get(foldKey(fields.name ?? ""));
    if (earlier !== undefined) return earlier;
    const id = (await records.term.match(db, fields)) ?? "";
    const other = await selectExternalIds(db, "term").where("record_id", "=", id).limit(1).executeTakeFirst();
    return loadTerm(db, other?.record_id);
  }

  /** Adds the dates of sessions that only earlier rosters had. */
  remember(rows: readonly ExternalIdsTable[]): void {
    for (const row of rows)
      if (!this.#said.has(row.external_id)) this.#said.set(row.external_id, syncedOf(row) ?? {});
  }

  /** For a class in these sessions: its last day, and the term that they add up to, or else that of the last one. */
  spanOf(externalIds: readonly string[]): Pick<Session, "term" | "lastDay"> | undefined {
    const sessions = externalIds.flatMap((id) => this.#find(id) ?? []).sort(latestFirst);
    const [last] = sessions;
    if (last === undefined) return undefined;
    // A quarter is part of a semester, which is part of a year.
    const parent = this.#parents.get(last.externalId) ?? "";
    const whole = [...sessions, this.#find(parent), this.#find(this.#parents.get(parent) ?? "")].find(
      (outer) => outer?.lastDay === last.lastDay && sessions.every((each) => outer.firstDay <= each.firstDay),
    );
    return { term: (whole ?? last).term, lastDay: last.lastDay };
  }

  /** By the name of a term, the day on which the first of its sessions ends. */
  earliestEnds(): Map<string | undefined, string> {
    const sessions = [...this.#said.keys()].flatMap((id) => this.#find(id) ?? []).sort(latestFirst);
    return new Map(sessions.map(({ term, lastDay }) => [term, lastDay]));
  }

  #find(externalId: string): Session | undefined {
    const term = this.terms.known.get(externalId)?.fields;
    const { firstDay = "", lastDay = "" } = { ...term, ...this.#said.get(externalId) };
    return term && { externalId, term: term.name ?? "", firstDay, lastDay };
  }
}

async function loadTerm(db: Db, id: string | null | undefined): Promise<Known | undefined> {
  if (id == null) return undefined;
  const fields = (await loadRecords(db, "term", [id])).get(id);
  return fields && { id, fields };
}
