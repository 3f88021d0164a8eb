/** Everything that belongs to the progress slice. */
import type { Slice } from "#kernel/declare/slice.ts";
import { actsOn } from "#kernel/declare/things.ts";
import { trainableModel } from "#slices/predictions/api.ts";
import { getDashboard } from "./dashboard/get-dashboard.ts";
import { listDecisions } from "./dashboard/list-decisions.ts";
import { listStudentMastery } from "./dashboard/list-student-mastery.ts";
import { getCourseProgress } from "./get-course-progress.ts";
import { getObservedStudent } from "./get-observed-student.ts";
import { getToday } from "./get-today.ts";
import { helpModel } from "./help/trainable.ts";
import { messageNotification, messageThings } from "./interventions/contributions.ts";
import { getInterventionOutcome } from "./interventions/get-intervention-outcome.ts";
import { getMessage } from "./interventions/get-message.ts";
import { listInterventions } from "./interventions/list-interventions.ts";
import { recordIntervention } from "./interventions/record-intervention.ts";
import { removeIntervention } from "./interventions/remove-intervention.ts";
import { listObservedStudents } from "./list-observed-students.ts";
import { listStudentProgress } from "./list-student-progress.ts";
import { migrations } from "./migrations.ts";
import { progressPerson } from "./person-life.ts";
import { recordVisit } from "./record-visit.ts";
import { progressTables } from "./tables.ts";

export const progressSlice = {
  name: "progress",
  grpcService: "ProgressService",
  uses: ["identity", "courses", "activities", "observers", "predictions", "skills", "practice"],
  audience: "none",
  summary: "What is due and new, how students are doing, and who may need help.",
  operations: [
    getToday,
    recordVisit,
    getCourseProgress,
    listStudentProgress,
    listObservedStudents,
    getObservedStudent,
    listDecisions,
    getDashboard,
    listStudentMastery,
    recordIntervention,
    listInterventions,
    getInterventionOutcome,
    removeIntervention,
    getMessage,
  ],
  staysOpen: [{ reason: "The home page, which leads to the work." }],
  migrations,
  things: [messageThings],
  withinSections: [
    { reason: "Their own home page and family." },
    {
      reason: "Filtered by `visibleStudents`.",
      only: [listStudentProgress, listDecisions, getDashboard, listStudentMastery],
    },
    { reason: "The input names the student.", only: [getCourseProgress, recordIntervention] },
    {
      reason: "Filtered by `visibleInterventions`.",
      only: [listInterventions, getInterventionOutcome, removeIntervention, getMessage],
    },
  ],
  tables: progressTables,
  person: progressPerson,
  contributes: [
    trainableModel(helpModel),
    messageNotification,
    actsOn({
      kind: "person",
      acts: [{ act: "observe", operation: getObservedStudent, input: ({ id }) => ({ studentId: id }) }],
    }),
  ],
} as const satisfies Slice;
