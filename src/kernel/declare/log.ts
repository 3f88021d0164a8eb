/** Writes a line to the log: what happened, with details. Never personal data or secrets. */
export type Log = (
  level: "info" | "warn" | "error",
  message: string,
  facts?: Readonly<Record<string, unknown>>,
) => void;
