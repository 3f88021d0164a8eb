/** Search finds paper exams and handwritten homework by their titles. */

import { on } from "#kernel/declare/event.ts";
import { idsOf } from "#kernel/declare/indexed-source.ts";
import { type ActivityKind, saveChanges, searchableTitles } from "#slices/activities/api.ts";
import { examUpdated } from "../events.ts";
import { examSubject, homeworkSubject } from "../policy.ts";
import type { PaperExamsTables } from "../tables.ts";

/** The part of both kinds that tells the index of their changes. */
export const announcesChanges: Pick<ActivityKind, "update" | "announce"> = {
  async update(command, activity, changes) {
    await saveChanges(command, activity, changes);
    command.emit(examUpdated, { courseId: activity.course_id, examId: activity.id });
  },
  announce: ({ emit }, { id, course_id }) => emit(examUpdated, { courseId: course_id, examId: id }),
};

export const indexedExams = [examSubject, homeworkSubject].map((about) =>
  searchableTitles(about, {
    changed: on([examUpdated], ({ examId }) => examId),
    idsAfter: idsOf<PaperExamsTables>()("paper_exams"),
  }),
);
