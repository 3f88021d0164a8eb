/** Everything that belongs to the scorm slice. */

import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { activityThing } from "#slices/activities/api.ts";
import { getScormAttempt } from "./attempts/get-scorm-attempt.ts";
import { mergeAttempts } from "./attempts/merge-attempts.ts";
import { saveScormAttempt } from "./attempts/save-scorm-attempt.ts";
import { lastSaved, packageActs, packageKind } from "./contributions.ts";
import { scormLife } from "./course-life.ts";
import { migrations } from "./migrations.ts";
import { getScormPackage } from "./package/get-scorm-package.ts";
import { openScormPackage } from "./package/open-scorm-package.ts";
import { portablePackages } from "./package/portable.ts";
import { updateScormPackage } from "./package/update-scorm-package.ts";
import { packageSubject } from "./subjects.ts";
import { type ScormTables, scormTables } from "./tables.ts";

export const scormSlice = {
  name: "scorm",
  grpcService: "ScormService",
  uses: ["courses", "activities", "materials"],
  audience: "none",
  summary: "SCORM 1.2 and 2004 packages, and the progress and scores that they report.",
  operations: [getScormPackage, updateScormPackage, openScormPackage, getScormAttempt, saveScormAttempt],
  migrations,
  withinSections: [
    {
      reason: "Packages, and their own attempt.",
      only: [getScormPackage, openScormPackage, getScormAttempt],
    },
  ],
  tables: scormTables,
  things: [activityThing(packageSubject)],
  course: scormLife,
  person: personLifeFor<ScormTables>()({
    merge: mergeAttempts,
  }),
  contributes: [packageActs, packageKind, lastSaved, portablePackages],
} as const satisfies Slice;
