import * as library from "scorm-again/scorm12";
import type { Runtime } from "./session.ts";

// The library's types have a default export, but its code has a named one.
const { Scorm12API } = library as unknown as { readonly Scorm12API: typeof library.default };

/** The API of SCORM 1.2, for one visit. */
export function runtime12() {
  return {
    api: new Scorm12API(),
    calls: { set: "LMSSetValue", commit: "LMSCommit", end: "LMSFinish" },
    core: "cmi.core",
    noTime: "0000:00:00",
    given: ({ learnerId, learnerName, passingScore, status }) => ({
      "cmi.core.student_id": learnerId,
      "cmi.core.student_name": learnerName,
      "cmi.core.credit": "credit",
      ...(status !== "in_progress" && { "cmi.core.lesson_status": status }),
      ...(passingScore !== null && {
        "cmi.student_data.mastery_score": String(Math.round(passingScore * 10_000) / 100),
      }),
    }),
  } satisfies Runtime;
}
