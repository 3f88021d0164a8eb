import { useRead } from "../../client/data.ts";

/** An assignment or another activity. Undefined while it loads or if it's hidden. All on a page share one read. */
export function useActivity(courseId: string, activityId: string) {
  return useRead("materials.listActivities", { courseId }).data?.items.find(({ id }) => id === activityId);
}
