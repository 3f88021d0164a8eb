import { usePages } from "../../client/data.ts";
import { useWhole } from "../use-whole.ts";

/** All work of a course, by due date, as a result for `Loaded`. */
export function useActivities(courseId: string) {
  const list = usePages("activities.listActivities", { courseId });
  useWhole(list);
  return { data: list.data?.pages.flatMap(({ items }) => items), error: list.error, refetch: list.refetch };
}
