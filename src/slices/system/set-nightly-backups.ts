import { z } from "zod";
import { hasRole } from "#kernel/declare/policy.ts";
import { backupRefusals, requireBackups, saveBackupSettings } from "./backup-settings.ts";
import { operation } from "./schema.ts";

/** The folder is a setting of the server, so that an admin's account can't write files anywhere else. */
export const setNightlyBackups = operation({
  name: "system.setNightlyBackups",
  summary: "Switches nightly backups on or off. Existing backups stay.",
  kind: "command",
  input: z.strictObject({ isOn: z.boolean() }),
  output: z.object({ isOn: z.boolean() }),
  policy: hasRole("admin"),
  refusals: backupRefusals,
  async prepare({ input, services }) {
    if (input.isOn) requireBackups(services);
  },
  async handle({ input: { isOn }, tx }) {
    await saveBackupSettings(tx, { nightly: isOn });
    return { isOn };
  },
});
