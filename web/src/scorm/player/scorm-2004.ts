/** The player for SCORM 2004. It's built as a script of its own. */
import * as library from "scorm-again/scorm2004";
import { play } from "./play.ts";

// The library's types have a default export, but its code has a named one.
const { Scorm2004API } = library as unknown as { readonly Scorm2004API: typeof library.default };
const api = new Scorm2004API();
Object.assign(window, { API_1484_11: api });

play({
  api,
  setter: "SetValue",
  lastError: () => api.lastErrorCode,
  given: ({ learnerId, learnerName, launchData, passingScore }, entry) => ({
    "cmi.learner_id": learnerId,
    "cmi.learner_name": learnerName,
    "cmi.entry": entry,
    "cmi.launch_data": launchData,
    ...(passingScore === null ? {} : { "cmi.scaled_passing_score": String(passingScore) }),
  }),
});
