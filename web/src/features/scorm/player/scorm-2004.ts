/** The player for SCORM 2004. It's built as a script of its own. */
import { play } from "./play.ts";
import { runtime2004 } from "./runtime-2004.ts";

const runtime = runtime2004();
Object.assign(window, { API_1484_11: runtime.api });
play(runtime);
