/** When a client may drop an idempotency key. The command line and the web app both ask here. */

/** The node doesn't have the whole file of a command. Send both again, with the same key. */
export const uploadMissing = "upload_missing";

/** Not all nodes have the new version yet. Work that was saved offline must be sent again later. */
export const schoolUpdating = "school_updating";

/** The command would change released grades. To accept that, send it again with their digest and a new key. */
export const gradesWouldChange = "grades_would_change";

/**
 * Whether the school itself has said no, so that the next try needs a new key. After anything else, this try or an earlier one
 * may have been done. `code` is "unknown" for the error page of a proxy or a hotel's network.
 */
export function isFinalRefusal({
  status,
  code,
}: {
  readonly status: number;
  readonly code: string;
}): boolean {
  // A proxy's limit on the size of files won't go away.
  if (code === "unknown") return status === 413;
  return (
    status >= 400 &&
    status < 500 &&
    ![401, 408, 429].includes(status) &&
    ![uploadMissing, schoolUpdating].includes(code)
  );
}
