/** The only thread that loads the reader of 0.4. */
import { serveThread } from "#base/workers/thread.ts";
import { compareReadings } from "./compare-readings.ts";
import { earlierReading } from "./earlier-reading.ts";

const functions = { start: (): void => void earlierReading("x"), compareReadings };
export type RereadingFunctions = typeof functions;

serveThread(functions);
