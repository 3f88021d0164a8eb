import * as library from "scorm-again/scorm2004";
import type { Runtime } from "./session.ts";

// The library's types have a default export, but its code has a named one.
const { Scorm2004API } = library as unknown as { readonly Scorm2004API: typeof library.default };

/** The API of SCORM 2004, for one visit. */
export function runtime2004() {
  return {
    api: new Scorm2004API(),
    calls: { set: "SetValue", commit: "Commit", end: "Terminate" },
    core: "cmi",
    noTime: "PT0H0M0S",
    given: ({ learnerId, learnerName, passingScore }) => ({
      "cmi.learner_id": learnerId,
      "cmi.learner_name": learnerName,
      ...(passingScore !== null && { "cmi.scaled_passing_score": String(passingScore) }),
    }),
  } satisfies Runtime;
}
