/** Links and line items as kinds of activity. */

import { copyChoice } from "#contributions/course-setup.ts";
import { tablesOf } from "#engines/store/port.ts";
import { activityKind, activityThing } from "#slices/activities/api.ts";
import { linkFacts, linkSubject, requireTool } from "./links/links.ts";
import { portableLinks } from "./links/portable.ts";
import { lineItemFacts, lineItemSubject } from "./services/line-items.ts";

export const ltiThings = [activityThing(linkSubject), activityThing(lineItemSubject)];

export const ltiContributions = [
  activityKind({
    about: linkSubject,
    dates: [],
    part: "tools",
    facts: linkFacts,
    isTask: () => false,
    announce: ({ tx }, { id }, what) => (what === "restored" ? requireTool(tablesOf(tx), id) : undefined),
  }),
  activityKind({
    about: lineItemSubject,
    dates: ["dueAt"],
    facts: lineItemFacts,
    // A tool may send its scores days later.
    canBeMissing: () => false,
  }),
  portableLinks,
  copyChoice({ name: "tools", isDefault: true, needs: ["gradebook"] }),
];
