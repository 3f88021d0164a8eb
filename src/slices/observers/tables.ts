/** The tables of the observers slice. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";

/** A link between an observer and a student. The row is deleted when the link ends. The audit trail still shows it. */
export interface ObserverLinksTable {
  id: string;
  /** Unique with the student. */
  observer_id: string;
  student_id: string;
  origin: "admin" | "pairing_code";
  /** The admin, or the observer if they used a code. */
  made_by: string;
  made_at: number;
}

/** A code with which one person can observe the student. The row is deleted when it is used or revoked. */
export interface PairingCodesTable {
  id: string;
  student_id: string;
  /** The code is derived from this and the master key. */
  secret_id: string;
  /** Finds the code that someone typed. Unique. */
  code_hash: string;
  made_at: number;
  expires_at: number;
}

export interface ObserversTables {
  observer_links: ObserverLinksTable;
  pairing_codes: PairingCodesTable;
}

/** All tables, with the columns that contain personal data. */
export const observersTables: Readonly<Record<keyof ObserversTables, TableFacts>> = {
  observer_links: { personal: ["observer_id", "student_id", "made_by"] },
  pairing_codes: { personal: ["student_id"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ObserversTables>();
