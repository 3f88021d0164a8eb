import { useMemo } from "react";
import { usePages } from "../../client/data.ts";
import { useWhole } from "../../shared/use-whole.ts";
import { type RowsFilter, rowsInput } from "./rows-input.ts";

/** All rows of a gradebook, in the form that the `Loaded` component takes. They arrive page by page, and `isWhole` is true after the last. */
export function useRows(filter: RowsFilter) {
  const pages = usePages("grades.listGradebookRows", rowsInput(filter));
  useWhole(pages);
  const data = useMemo(() => pages.data?.pages.flatMap(({ items }) => items), [pages.data]);
  return {
    data,
    error: pages.error,
    refetch: pages.refetch,
    isWhole: data !== undefined && !pages.hasNextPage,
  };
}
