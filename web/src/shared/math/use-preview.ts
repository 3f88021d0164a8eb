import { useQuery } from "@tanstack/react-query";

/** The function that reads typed mathematics, once the grammar has loaded. */
export function usePreview(isNeeded = true) {
  return useQuery({
    queryKey: ["math grammar"],
    enabled: isNeeded,
    staleTime: Number.POSITIVE_INFINITY,
    queryFn: async () => {
      const { previewOf } = await import("./preview.ts");
      return { previewOf };
    },
  }).data?.previewOf;
}
