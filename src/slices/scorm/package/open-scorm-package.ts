import { z } from "zod";
import { notByToken } from "#kernel/declare/policy.ts";
import { packagePath } from "#kernel/files/served-package.ts";
import { opensPackage } from "../policy.ts";
import { packageIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** The address only works on the host for packages (the setting `content-url`), and for 12 hours. */
export const openScormPackage = operation({
  name: "scorm.openScormPackage",
  summary: "Returns an address under which a browser can load the files of a SCORM package.",
  kind: "command",
  input: z.strictObject({ packageId: packageIdField }),
  output: z.object({
    archiveSha256: z.string(),
    indexSha256: z.string(),
    path: z.string().meta({ description: "Add the path of a file to it." }),
  }),
  policy: notByToken(opensPackage),
  handle: async ({ found: { row } }) => ({ archiveSha256: row.sha256, indexSha256: row.index_sha256 }),
  secrets: { path: ({ output, now, services }) => packagePath(services.tokens, output, now) },
});
