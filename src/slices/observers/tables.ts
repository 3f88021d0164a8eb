/** The tables of the observers slice. */

import { integer, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";

export const observersTables = declareTables({
  /** A link between an observer and a student. The row is deleted when the link ends. The audit trail still shows it. */
  observer_links: table({
    columns: {
      id: text,
      /** Unique with the student. */
      observer_id: text,
      student_id: text,
      origin: text.as<"admin" | "pairing_code">(),
      /** The admin, or the observer if they used a code. */
      made_by: text,
      made_at: integer,
    },
    key: ["id"],
    unique: { observer_links_pair: ["observer_id", "student_id"] },
    indexes: {
      observer_links_by_observer: ["observer_id", "id"],
      observer_links_by_student: ["student_id", "id"],
    },
    personal: ["observer_id", "student_id", "made_by"],
    person: {
      theirs: ["observer_id", "student_id"],
      authored: ["made_by"],
      shown: { by: "observer-links" },
      inView: true,
    },
  }),

  /** A code with which one person can observe the student. The row is deleted when it is used or revoked. */
  pairing_codes: table({
    columns: {
      id: text,
      student_id: text,
      /** The code is derived from this and the master key. */
      secret_id: text,
      /** Finds the code that someone typed. Unique. */
      code_hash: text,
      made_at: integer,
      expires_at: integer,
    },
    key: ["id"],
    unique: { pairing_codes_by_hash: ["code_hash"] },
    indexes: { pairing_codes_by_student: ["student_id", "id"] },
    personal: ["student_id"],
    person: {
      theirs: ["student_id"],
      shown: "Unused pairing codes",
      leaveOut: ["secret_id", "code_hash"],
      whenMerged: "ended",
      inView: false,
    },
  }),
});

export type ObserversTables = RowsOf<typeof observersTables>;
export type ObserverLinksTable = ObserversTables["observer_links"];

/** Declares an operation with these tables. */
export const operation = operationFor<ObserversTables>();
