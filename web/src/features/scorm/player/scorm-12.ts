/** The player for SCORM 1.2. It's built as a script of its own. */
import { play } from "./play.ts";
import { runtime12 } from "./runtime-12.ts";

const runtime = runtime12();
Object.assign(window, { API: runtime.api });
play(runtime);
