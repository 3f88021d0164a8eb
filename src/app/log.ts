/** The log of a node: one JSON line per event, on standard output. */

import { pino, stdSerializers } from "pino";
import { groupingRefusals } from "#api/failure-log.ts";
import { systemClock } from "#base/clock.ts";
import { currentIds } from "#engines/telemetry/spans.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { LogLevel } from "./settings/settings.ts";

/** Writes lines immediately, so that the last one before a crash isn't lost. There are few of them. */
export function createLog(level: LogLevel): Log {
  const logger = pino(
    {
      level,
      base: null,
      formatters: { level: (label) => ({ level: label }) },
      serializers: { err: errorFields },
    },
    pino.destination({ fd: 1, sync: true }),
  );
  const write: Log = (weight, message, facts = {}) => {
    const ids = currentIds();
    // These are OpenTelemetry's names for the ids in JSON logs.
    logger[weight](ids === null ? facts : { trace_id: ids.traceId, span_id: ids.spanId, ...facts }, message);
  };
  return groupingRefusals(write, systemClock);
}

/** Always an object, because the index of the logs rejects a line whose `err` is a text. */
function errorFields(err: unknown): object {
  if (err instanceof Error) return stdSerializers.err(err);
  return typeof err === "object" && err !== null ? err : { message: String(err) };
}
