/** Shows people who teach a course with sections who an activity is for. */
import { useRead } from "../../client/data.ts";
import { lazyPart } from "../lazy-part.ts";

const List = lazyPart(async () => (await import("./assignee-list.tsx")).AssigneeList);

export function AssignedTo({ courseId, id }: { readonly courseId: string; readonly id: string }) {
  const course = useRead("courses.getCourse", { courseId }).data;
  return course?.mayTeach && course.hasSections && <List course={course} activityId={id} />;
}
