/** Live classes: attendance, hands, questions, polls, slides and a whiteboard, with audio and video from a media server. */

import { tablesOf } from "#engines/store/port.ts";
import type { Question } from "#kernel/declare/policy.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import { assignedStudents, type FoundRow } from "#slices/courses/api.ts";
import { addToMaterials } from "./after/add-to-materials.ts";
import { exportAttendance } from "./after/export-attendance.ts";
import { getClassResults } from "./after/get-class-results.ts";
import { listAttendance } from "./after/list-attendance.ts";
import { addClassesJob } from "./class/add-classes.ts";
import { classesByIds } from "./class/classes.ts";
import { createClass } from "./class/create-class.ts";
import { deleteClass, dropActivityJob } from "./class/delete-class.ts";
import { downloadSlides } from "./class/download-slides.ts";
import { endClass, endForgottenClasses } from "./class/end-class.ts";
import { getClass } from "./class/get-class.ts";
import { listClasses } from "./class/list-classes.ts";
import { startClass } from "./class/start-class.ts";
import { updateClass } from "./class/update-class.ts";
import { uploadClassFile } from "./class/upload-class-file.ts";
import { classThing, liveClassesContributions } from "./contributions.ts";
import { liveClassesLife } from "./course-life.ts";
import { getBoard } from "./live/get-board.ts";
import { moderatedQuestions } from "./live/moderated.ts";
import { classRoom } from "./live/room.ts";
import { joinMedia } from "./media/join-media.ts";
import { muteStudents } from "./media/mute-students.ts";
import { syncAllMedia, syncMediaJob } from "./media/sync-media.ts";
import { migrations } from "./migrations.ts";
import { liveClassesPerson } from "./person-life.ts";
import { checkIn } from "./roll-call/check-in.ts";
import { absencesFromClasses, attendanceColumn, attendanceSubject } from "./roll-call/column.ts";
import { getAttendanceGrading } from "./roll-call/get-attendance-grading.ts";
import { getCheckInCode } from "./roll-call/get-check-in-code.ts";
import { getMyAttendance } from "./roll-call/get-my-attendance.ts";
import { lastAttended } from "./roll-call/last-attended.ts";
import { markAttendance } from "./roll-call/mark-attendance.ts";
import { dropAbsencesJob, recordAbsencesJob } from "./roll-call/record-absences.ts";
import { setAttendanceGrading } from "./roll-call/set-attendance-grading.ts";
import { startCheckIn } from "./roll-call/start-check-in.ts";
import type { LiveClassesTables } from "./tables.ts";
import { type ClassRow, liveClassesTables } from "./tables.ts";

export const liveClassesSlice = {
  name: "live-classes",
  grpcService: "LiveClassesService",
  uses: ["identity", "courses", "activities", "materials", "calendar", "chat", "moderation"],
  summary: "Live classes, with audio and video, slides, a whiteboard, questions and polls.",
  operations: [
    createClass,
    listClasses,
    getClass,
    updateClass,
    deleteClass,
    startClass,
    endClass,
    uploadClassFile,
    downloadSlides,
    getBoard,
    joinMedia,
    muteStudents,
    getClassResults,
    listAttendance,
    exportAttendance,
    addToMaterials,
    markAttendance,
    startCheckIn,
    getCheckInCode,
    checkIn,
    getMyAttendance,
    getAttendanceGrading,
    setAttendanceGrading,
  ],
  rooms: [classRoom],
  staysOpen: [
    {
      reason: "The video of live classes, so that you can supervise there.",
      only: [listClasses, getClass, joinMedia],
    },
    {
      reason: "The slides of a class while it's live.",
      only: [downloadSlides],
      when: ({ row }: FoundRow<ClassRow>) => row.live_since !== null,
    },
    { reason: "Checking in at a roll call.", only: [checkIn, getMyAttendance] },
  ],
  withinSections: [
    { reason: "Titles and dates.", only: [listClasses] },
    { reason: "Filtered by `loadRoll`.", only: [listAttendance, exportAttendance, markAttendance] },
    {
      reason: "Their own classes. Holding another would decide other sections' attendance.",
      only: [
        createClass,
        updateClass,
        deleteClass,
        startClass,
        endClass,
        startCheckIn,
        getCheckInCode,
        uploadClassFile,
        addToMaterials,
      ],
      changesActivity: true,
    },
    {
      reason: "Joining a class that some of their students have.",
      only: [getClass, downloadSlides, getBoard, joinMedia, muteStudents, getClassResults, classRoom],
      async students(_found, { database, input }: Question<{ classId?: string; id?: string }>) {
        const classId = input.classId ?? input.id;
        if (classId === undefined) return [];
        const [row] = await classesByIds(tablesOf<LiveClassesTables>(database), [classId]);
        return row === undefined ? [] : [...(await assignedStudents(database, row.course_id, row.id))];
      },
    },
  ],
  migrations,
  tables: liveClassesTables,
  course: liveClassesLife,
  person: liveClassesPerson,
  things: [classThing, activityThing(attendanceSubject)],
  schedules: [endForgottenClasses, syncAllMedia],
  jobs: [addClassesJob, dropAbsencesJob, dropActivityJob, syncMediaJob, recordAbsencesJob],
  contributes: [
    ...liveClassesContributions,
    moderatedQuestions,
    attendanceColumn,
    absencesFromClasses,
    lastAttended,
  ],
} as const satisfies Slice;
