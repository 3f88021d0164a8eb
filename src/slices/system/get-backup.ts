import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { loadBackupSettings } from "./backup-settings.ts";
import { operation } from "./schema.ts";

/** Only knows about Lyceum's backups (in a cluster, on the node that answers), not about a database's own tools. */
export const getBackup = operation({
  name: "system.getBackup",
  summary: "Returns when the node that answers was last backed up, and the state of its nightly backups.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    createdAt: z.int().nullable().meta({ description: "In milliseconds UTC. Null if there was no backup." }),
    nightly: z
      .object({
        isOn: z.boolean(),
        folder: z.string().meta({ description: "Where they are on the server." }),
        kept: z.int().meta({ description: "How many stay there." }),
        masterKeyFile: z.string().meta({ description: "Where the key that opens them is on the server." }),
        problem: z.string().nullable().meta({ description: "Why the last one failed. Null if it didn't." }),
        isRunning: z.boolean().meta({ description: "Whether one from `backUpNow` is still to come." }),
        files: z
          .array(
            z.object({ name: z.string(), createdAt: z.int(), bytes: z.int() }).meta({ id: "BackupFile" }),
          )
          .meta({ description: "The backups that Lyceum has made in the folder, newest first." }),
      })
      .nullable()
      .meta({ description: "Null for a school on PostgreSQL." }),
  }),
  policy: hasRole("admin"),
  async prepare({ upkeep }) {
    const createdAt = await upkeep.lastBackupAt();
    if (upkeep.nightlyBackups === null) return { createdAt, nightly: null };
    const { folder, kept, masterKeyFile, problem, list, lastTriedAt } = upkeep.nightlyBackups;
    const state = { problem: await problem(), files: await list(), triedAt: await lastTriedAt() };
    return { createdAt, nightly: { folder, kept, masterKeyFile, ...state } };
  },
  async handle({ facts: { createdAt, nightly }, db }) {
    if (nightly === null) return { createdAt, nightly };
    const { isOn, requestedAt } = await loadBackupSettings(db);
    const { triedAt, ...shown } = nightly;
    const problem = isOn || requestedAt !== null ? nightly.problem : null;
    return { createdAt, nightly: { ...shown, isOn, problem, isRunning: (requestedAt ?? 0) > triedAt } };
  },
});
