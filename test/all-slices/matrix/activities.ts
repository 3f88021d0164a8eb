/** The operations for activities of any kind, in the school for the authorization matrix. */

/** Returns an input for each operation. */
export const activityInputs = ({
  courseId,
  activityId,
  studentId,
  extensionId,
}: Record<"courseId" | "activityId" | "studentId" | "extensionId", string>) => ({
  listActivities: { courseId },
  getActivity: { activityId },
  updateActivity: { activityId, title: "Another title" },
  changeDates: { courseId, changes: [{ activityId, version: 1, dueAt: null }] },
  duplicateActivity: { activityId },
  copyActivity: { activityId, toCourseId: courseId },
  deleteActivity: { activityId },
  restoreActivity: { activityId },
  listExtensions: { courseId },
  getStudentDates: { activityId, studentId },
  setExtension: { courseId, activityId, studentId, extraAttempts: 1 },
  removeExtension: { extensionId },
});
