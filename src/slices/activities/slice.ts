/** What all work has, whatever its kind, and each student's standing. See the README. */

import type { Question } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { getActivity, listActivities } from "./activity/shown-activities.ts";
import { deleteActivity, restoreActivity } from "./activity/trash.ts";
import { changeDates, updateActivity } from "./activity/update-activity.ts";
import { activitiesOfGroupSet, activityDates, activityParts } from "./contributions.ts";
import { copyActivity, duplicateActivity } from "./copies/duplicate-activity.ts";
import { repeatedWork } from "./copies/repeated-work.ts";
import { studentsOfOwner } from "./extensions/extensions.ts";
import { getStudentDates } from "./extensions/get-student-dates.ts";
import { listExtensions, removeExtension, setExtension } from "./extensions/operations.ts";
import { announceGradesJob } from "./grade-changes/announce.ts";
import { recordHistoryJob } from "./grade-changes/history.ts";
import { gradeChangedNotification } from "./grade-changes/notification.ts";
import { withoutAnonymousWork } from "./guards/anonymous-work.ts";
import { assistantGuard } from "./guards/assistant-guard.ts";
import { hiddenActivityGuard } from "./guards/hidden-activity.ts";
import { otherSectionsGuard } from "./guards/other-sections.ts";
import { recordsReopening } from "./guards/reopened-work.ts";
import { migrations } from "./migrations.ts";
import { activitiesPerson } from "./person-life.ts";
import { dropFactsJob } from "./standing/drop-facts.ts";
import { recordFactsAgain } from "./standing/facts.ts";
import { progressOfWork } from "./standing/progress.ts";
import { activityDueSoon } from "./standing/reminders.ts";
import type { ExtensionRow } from "./tables.ts";
import { activitiesTables } from "./tables.ts";

export const activitiesSlice = {
  name: "activities",
  grpcService: "ActivitiesService",
  uses: ["identity", "courses"],
  summary: "Work of every kind: its dates, points and extensions, its copies, and the trash.",
  operations: [
    listActivities,
    getActivity,
    updateActivity,
    changeDates,
    duplicateActivity,
    copyActivity,
    deleteActivity,
    restoreActivity,
    listExtensions,
    getStudentDates,
    setExtension,
    removeExtension,
  ],
  staysOpen: [{ reason: "The list of work, with its dates.", only: [listActivities, getActivity] }],
  withinSections: [
    { reason: "Filtered by `visibleStudents`.", only: [listActivities, getActivity, listExtensions] },
    {
      reason: "Their own activities.",
      only: [updateActivity, duplicateActivity, deleteActivity, restoreActivity],
      changesActivity: true,
    },
    {
      reason: "The input names the student or group.",
      only: [setExtension, getStudentDates],
      async students(_found, { database, input }: Question<{ studentId?: string; groupId?: string }>) {
        const ownerId = input.groupId ?? input.studentId;
        return ownerId === undefined ? [] : studentsOfOwner(database, ownerId);
      },
    },
    {
      reason: "The extension of one student or group.",
      only: [removeExtension],
      students: ({ row }: FoundRow<ExtensionRow>, { database }) => studentsOfOwner(database, row.owner_id),
    },
  ],
  migrations,
  tables: activitiesTables,
  person: activitiesPerson,
  schedules: [recordFactsAgain],
  jobs: [recordHistoryJob, dropFactsJob, announceGradesJob],
  contributes: [
    hiddenActivityGuard,
    assistantGuard,
    recordsReopening,
    otherSectionsGuard,
    withoutAnonymousWork,
    progressOfWork,
    activityDates,
    activityParts,
    repeatedWork,
    activitiesOfGroupSet,
    activityDueSoon,
    gradeChangedNotification,
  ],
} as const satisfies Slice;
