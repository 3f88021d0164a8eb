import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { courseIdField, sectionFilterField, visibleStudents } from "#slices/courses/api.ts";
import { classMastery } from "#slices/skills/api.ts";
import { loadClassProgress } from "../help/class-progress.ts";
import { loadHandled } from "../interventions/interventions.ts";
import { seesEverybodysProgress } from "../policy.ts";
import { operation } from "../tables.ts";
import { decisionsFor } from "./decisions.ts";
import { Decision } from "./schema.ts";
import { moduleOpenings, subjectTitles } from "./subjects.ts";

/** Lists what an instructor could act on. What an intervention has covered is left out until its outcome is known. */
export const listDecisions = operation({
  name: "progress.listDecisions",
  summary:
    "Lists where you could help a class now: students who may need help, missing work, unopened modules and weak skills.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ courseId: courseIdField, sectionId: sectionFilterField }),
  output: z.object({ items: z.array(Decision).meta({ description: "The most urgent first." }) }),
  policy: seesEverybodysProgress,
  async handle({ input: { courseId, sectionId }, found, db, now, slices }) {
    const among = await visibleStudents(db, found, sectionId);
    const sources = { db, slices };
    const { students, record } = await loadClassProgress(sources, found, exactTime(now), among);
    const studentIds = students.map(({ progress }) => progress.student.personId);
    const items = decisionsFor({
      now: exactTime(now),
      students: students
        .toSorted((one, other) => one.urgencyKey - other.urgencyKey)
        .map(({ progress: { student, band } }) => ({
          student,
          band,
          work: record.standings.get(student.personId)?.work ?? [],
        })),
      workTitles: await subjectTitles(sources, courseId, "missing_work"),
      moduleTitles: await subjectTitles(sources, courseId, "unopened_module"),
      openings: await moduleOpenings(sources, { courseId, studentIds, now: exactTime(now) }),
      mastery: await classMastery(db, courseId, among),
      isHandled: await loadHandled(db, courseId, exactTime(now)),
    });
    return { items };
  },
});
