import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { backupRefusals, loadBackupSettings, requireBackups, saveBackupSettings } from "./backup-settings.ts";
import { operation } from "./schema.ts";

/** Each node starts within ten seconds. Follow it with `getBackup`. */
export const backUpNow = operation({
  name: "system.backUpNow",
  summary: "Starts a backup, also after one has failed.",
  kind: "command",
  input: z.strictObject({}),
  output: z.object({}),
  policy: hasRole("admin"),
  refusals: backupRefusals,
  prepare: async ({ services }) => requireBackups(services),
  async handle({ tx, now }) {
    const { isOn } = await loadBackupSettings(tx);
    await saveBackupSettings(tx, { nightly: isOn, requested_at: now });
    return {};
  },
});
