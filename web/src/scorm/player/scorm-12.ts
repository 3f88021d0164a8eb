/** The player for SCORM 1.2. It's built as a script of its own. */
import * as library from "scorm-again/scorm12";
import { play } from "./play.ts";

// The library's types have a default export, but its code has a named one.
const { Scorm12API } = library as unknown as { readonly Scorm12API: typeof library.default };
const api = new Scorm12API();
Object.assign(window, { API: api });

play({
  api,
  setter: "LMSSetValue",
  lastError: () => api.lastErrorCode,
  given: ({ learnerId, learnerName, launchData, passingScore }, entry) => ({
    "cmi.core.student_id": learnerId,
    "cmi.core.student_name": learnerName,
    "cmi.core.credit": "credit",
    "cmi.core.entry": entry,
    "cmi.launch_data": launchData,
    ...(passingScore === null
      ? {}
      : { "cmi.student_data.mastery_score": String(Math.round(passingScore * 100)) }),
  }),
});
