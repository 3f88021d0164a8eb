/** Packages as a kind of activity, and in explanations of access. */

import { actsOn } from "#kernel/declare/things.ts";
import { activityKind } from "#slices/activities/api.ts";
import { packageFacts } from "./attempts/results.ts";
import { getScormPackage } from "./package/get-scorm-package.ts";
import { updateScormPackage } from "./package/update-scorm-package.ts";
import { packageRows } from "./policy.ts";
import { packageSubject as about } from "./subjects.ts";

export const packageActs = actsOn({
  kind: about.kind,
  acts: [
    { act: "see", operation: getScormPackage, input: ({ id }) => ({ packageId: id }) },
    { act: "change", operation: updateScormPackage, input: ({ id }) => ({ packageId: id, version: 1 }) },
  ],
});

export const packageKind = activityKind({
  about,
  dates: ["dueAt"],
  facts: packageFacts,
  isSelfReported: true,
  loadText: async (database, { id }) => (await packageRows.byIds(database, [id]))[0]?.description ?? "",
});
