/** The log of a node: one JSON line per event, on standard output. */
import { pino } from "pino";
import type { Log } from "#kernel/declare/log.ts";
import type { LogLevel } from "./settings/config.ts";

/** Writes lines immediately, so that the last one before a crash isn't lost. There are few of them. */
export function createLog(level: LogLevel): Log {
  const logger = pino(
    { level, base: null, formatters: { level: (label) => ({ level: label }) } },
    pino.destination({ fd: 1, sync: true }),
  );
  return (weight, message, facts = {}) => logger[weight](facts, message);
}
