/** Turns the events of other slices into requests for updates. */

import { learningEvidence } from "#contributions/evidence.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { on } from "#kernel/declare/event.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import {
  contentImported,
  courseCopied,
  courseStateChanged,
  coursesStudiedBy,
  enrollmentStarted,
  outlineChanged,
} from "#slices/courses/api.ts";
import { personMerged } from "#slices/identity/api.ts";
import { materialChanges } from "#slices/materials/api.ts";
import { modelActivated } from "#slices/predictions/api.ts";
import { itemsChanged } from "#slices/question-bank/api.ts";
import { tracingModel } from "../model/tracing-model.ts";
import type { SkillsTables } from "../tables.ts";
import { requestUpdate, settlingMs } from "./requests.ts";

function contentRule(slices: Contributors) {
  const rubricChanges = learningEvidence.of(slices).flatMap(({ criteria }) => criteria?.changedBy ?? []);
  return on(
    [
      outlineChanged,
      courseCopied,
      contentImported,
      courseStateChanged,
      itemsChanged,
      ...materialChanges,
      ...rubricChanges,
    ],
    ({ courseId }) => courseId,
  );
}

function evidenceRules(slices: Contributors) {
  const rejoined = on([enrollmentStarted], ({ courseId, personId, isFirst }) =>
    isFirst ? null : { courseId, studentIds: [personId] },
  );
  return [rejoined, ...learningEvidence.of(slices).flatMap(({ changes }) => changes)];
}

export const onChanges: ClusterSubscriber = {
  where: "once",
  name: "skills.onChanges",
  events: (slices) => [
    personMerged,
    modelActivated,
    ...[contentRule(slices), ...evidenceRules(slices)].flatMap(({ events }) => events),
  ],
  async take({ database, slices, event, now }) {
    const tx = tablesOf<SkillsTables>(database);
    const changedCourseId = contentRule(slices).read(event);
    if (changedCourseId !== null)
      await requestUpdate(tx, { courseId: changedCourseId, kind: "skills", dueAt: now + settlingMs });
    for (const { courseId, studentIds } of evidenceRules(slices).flatMap((rule) => rule.read(event) ?? [])) {
      if (studentIds === undefined) await requestUpdate(tx, { courseId, kind: "class", dueAt: now });
      for (const studentId of studentIds ?? [])
        await requestUpdate(tx, { courseId, kind: "student", studentId, dueAt: now });
    }
    if (personMerged.matches(event)) {
      const studentId = event.data.intoId;
      for (const { courseId } of await coursesStudiedBy(database, studentId))
        await requestUpdate(tx, { courseId, kind: "student", studentId, dueAt: now });
    }
    if (modelActivated.matches(event) && event.data.model === tracingModel.name)
      await requestUpdate(tx, { courseId: "", kind: "school", dueAt: now });
  },
};
