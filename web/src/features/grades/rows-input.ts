/** The page and its head start must ask with the same input. */
import type { ReadInput } from "../../client/contract.ts";

export type RowsFilter = Omit<ReadInput<"grades.listGradebookRows">, "cursor">;

/** The first page has just enough students to fill a screen. */
export const rowsInput = (filter: RowsFilter): RowsFilter => ({ ...filter, firstLimit: 25 });
