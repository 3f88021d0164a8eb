import { CallError } from "../client.ts";

/** Whether the school itself has said no, so that waiting or signing in again won't help. */
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof CallError)) return false;
  const { status, code } = error;
  // The error page of a proxy or a hotel's network has no code. A proxy's limit on the size of files won't go away.
  return (
    status >= 400 && status < 500 && ![401, 429].includes(status) && (code !== "unknown" || status === 413)
  );
}
