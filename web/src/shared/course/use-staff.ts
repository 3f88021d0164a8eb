import { usePages } from "../../client/data.ts";

/** The instructors and teaching assistants of the course. */
export function useStaff(courseId: string) {
  const people = usePages("courses.listEnrollments", { courseId });
  // Loads every page, because they can be on any of them.
  if (people.hasNextPage && !people.isFetchingNextPage) void people.fetchNextPage();
  return (people.data?.pages ?? [])
    .flatMap(({ items }) => items)
    .filter(
      ({ role, endedAt }) => (role === "instructor" || role === "teaching_assistant") && endedAt === null,
    );
}
