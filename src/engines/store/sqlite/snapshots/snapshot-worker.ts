/** The thread that works on whole database files, so that nothing has to wait. */
import { serveThread } from "#base/workers/thread.ts";
import { snapshotInPlace } from "./snapshot-tasks.ts";

serveThread(snapshotInPlace);
