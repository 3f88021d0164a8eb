/** What the rest of Lyceum uses of this slice. */
export { runnerMetrics } from "./runner.ts";
