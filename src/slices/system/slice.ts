/** Everything that belongs to the system slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { activateMasterKey } from "./activate-master-key.ts";
import { backUpNightly } from "./back-up-nightly.ts";
import { backUpNow } from "./back-up-now.ts";
import { cancelJob } from "./cancel-job.ts";
import { checkFiles } from "./check-files.ts";
import { exportAuditEntries } from "./export-audit-entries.ts";
import { getBackup } from "./get-backup.ts";
import { getCertificate } from "./get-certificate.ts";
import { getRestore } from "./get-restore.ts";
import { listAuditEntries } from "./list-audit-entries.ts";
import { listJobs } from "./list-jobs.ts";
import { migrations } from "./migrations.ts";
import { openSchool } from "./open-school.ts";
import { retryJob } from "./retry-job.ts";
import { setNightlyBackups } from "./set-nightly-backups.ts";
import { systemTables } from "./tables.ts";
import { warnOfCertificate } from "./warn-of-certificate.ts";

export const systemSlice = {
  name: "system",
  grpcService: "SystemService",
  uses: ["cluster", "identity"],
  summary: "For admins: background jobs, the audit trail, backups, and opening a restored school.",
  operations: [
    listJobs,
    retryJob,
    cancelJob,
    listAuditEntries,
    exportAuditEntries,
    getRestore,
    getBackup,
    setNightlyBackups,
    backUpNow,
    getCertificate,
    openSchool,
    checkFiles,
    activateMasterKey,
  ],
  schedules: [warnOfCertificate],
  nodeSchedules: [backUpNightly],
  migrations,
  tables: systemTables,
} as const satisfies Slice;
