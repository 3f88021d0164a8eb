/** The tables of the progress slice. Everything else is calculated from other slices. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";

/** When someone visited their home page. What came after the previous visit is new to them. */
export interface TodayVisitsTable {
  person_id: string;
  /** The end of the previous visit, or null. */
  since_at: number | null;
  seen_at: number;
}

export interface ProgressTables {
  today_visits: TodayVisitsTable;
}

/** All tables, with the columns that contain personal data. */
export const progressTables: Readonly<Record<keyof ProgressTables, TableFacts>> = {
  today_visits: { personal: ["person_id", "since_at", "seen_at"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ProgressTables>();
