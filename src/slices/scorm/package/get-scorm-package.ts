import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { teaches } from "#slices/courses/api.ts";
import { fullScore } from "../attempts/progress.ts";
import { loadResults } from "../attempts/results.ts";
import { opensPackage } from "../policy.ts";
import { packageIdField, ScormPackage } from "../schema.ts";
import { operation } from "../tables.ts";
import { isGraded } from "./packages.ts";

/** The gradebook has the results of all students. */
export const getScormPackage = operation({
  name: "scorm.getScormPackage",
  summary: "Returns a SCORM package with its parts, and how far you are in each.",
  kind: "read",
  input: z.strictObject({ packageId: packageIdField }),
  output: ScormPackage,
  policy: opensPackage,
  async handle({ found: { row, access }, db, actor }) {
    const personId = changedBy(actor);
    const { parts, hundredths } = (await loadResults(db, row, [personId]))(personId);
    return {
      packageId: row.id,
      courseId: row.course_id,
      title: row.title,
      description: row.description,
      standard: row.standard,
      pointsMax: row.points_max_hundredths / 100,
      isGraded: isGraded(row),
      published: row.published,
      version: row.version,
      mayTeach: teaches(access),
      parts: row.parts.map(({ title }, at) => {
        const { status = "not_started", score = null } = parts[at] ?? {};
        return { title, status, percent: score === null ? null : (100 * score) / fullScore };
      }),
      points: hundredths === null ? null : hundredths / 100,
    };
  },
});
