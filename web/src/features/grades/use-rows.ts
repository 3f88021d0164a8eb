import { useMemo } from "react";
import type { ReadInput } from "../../client/contract.ts";
import { usePages } from "../../client/data.ts";
import { useWhole } from "../../shared/use-whole.ts";

/** All rows of a gradebook, as a result for `Loaded`. They appear page by page, until it `isWhole`. */
export function useRows(input: Omit<ReadInput<"grades.listGradebookRows">, "cursor">) {
  const pages = usePages("grades.listGradebookRows", input);
  useWhole(pages);
  const data = useMemo(() => pages.data?.pages.flatMap(({ items }) => items), [pages.data]);
  return {
    data,
    error: pages.error,
    refetch: pages.refetch,
    isWhole: data !== undefined && !pages.hasNextPage,
  };
}
