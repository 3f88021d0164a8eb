/**
 * Shows which materials stay open, on the page of work that closes the course. Most work doesn't, so the rest of the code loads
 * when it's needed.
 */
import { useRead } from "../../../client/data.ts";
import { isOpen } from "../../../shared/course/course-context.ts";
import { lazyPart } from "../../../shared/lazy-part.ts";

const OpenMaterials = lazyPart(async () => (await import("./open-materials.tsx")).OpenMaterials);

interface Props {
  readonly courseId: string;
  readonly activityId: string;
  /** For an exam that is taken in a room. */
  readonly isInRoom?: boolean;
}

export function WhatStaysOpen({ courseId, activityId, isInRoom = false }: Props) {
  const course = useRead("courses.getCourse", { courseId }).data;
  const work = useRead("tutor.listWorkModes", { courseId }).data?.items.find(
    ({ workId }) => workId === activityId,
  );
  if (course === undefined || !(isInRoom || work?.mode === "closed_book")) return null;
  return (
    <OpenMaterials
      courseId={courseId}
      activityId={activityId}
      isInRoom={isInRoom}
      mayTeach={course.mayTeach}
      mayChange={course.mayManage && isOpen(course)}
    />
  );
}
