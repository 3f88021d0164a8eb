/** The log of a node: one JSON line per event, on standard output. */
import { pino } from "pino";
import { currentIds } from "#engines/telemetry/spans.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { LogLevel } from "./settings/settings.ts";

/** Writes lines immediately, so that the last one before a crash isn't lost. There are few of them. */
export function createLog(level: LogLevel): Log {
  const logger = pino(
    { level, base: null, formatters: { level: (label) => ({ level: label }) } },
    pino.destination({ fd: 1, sync: true }),
  );
  return (weight, message, facts = {}) => {
    const ids = currentIds();
    // These are OpenTelemetry's names for the ids in JSON logs.
    logger[weight](ids === null ? facts : { trace_id: ids.traceId, span_id: ids.spanId, ...facts }, message);
  };
}
