import { z } from "zod";
import { systemOnly } from "#kernel/declare/policy.ts";
import { operation } from "../tables.ts";
import { testIfNeeded } from "../trials/tests.ts";
import { findFile } from "./files.ts";
import { switchToFile } from "./switch-to-file.ts";

export const problemLengthMax = 500;

/**
 * The school switches to the model as soon as one machine has the file. Until the others have it too, their tutor only quotes
 * from the course.
 */
export const reportDownload = operation({
  name: "language-models.reportDownload",
  summary: "Records how far a machine is with a model file. Only for Lyceum itself.",
  kind: "command",
  input: z.strictObject({
    name: z.string().max(400).meta({ description: "The model or adapter." }),
    sha256: z.string().max(64).meta({ description: "The file's checksum." }),
    machineId: z.string().max(100).meta({ description: "A node, or the tutoring server." }),
    machine: z.string().max(300).meta({ description: "The machine's name." }),
    isReady: z.boolean().meta({ description: "Whether the file is complete and checked." }),
    bytesDone: z.int().min(0).meta({ description: "How much has arrived." }),
    problem: z
      .string()
      .max(problemLengthMax)
      .optional()
      .meta({ description: "Why the download has stopped." }),
  }),
  output: z.object({}),
  policy: systemOnly,
  async handle(context) {
    const { tx, now, input } = context;
    context.skipAudit();
    const file = await findFile(tx, input.name);
    if (file?.sha256 !== input.sha256) return {};
    await tx
      .deleteFrom("language_model_downloads")
      .where("file_id", "=", file.id)
      .where("machine_id", "=", input.machineId)
      .execute();
    if (!input.isReady) {
      const { machineId: machine_id, machine, bytesDone: bytes_done, problem = null } = input;
      const row = { file_id: file.id, machine_id, machine, bytes_done, problem, reported_at: now };
      await tx.insertInto("language_model_downloads").values(row).execute();
    } else if (!file.is_ready) {
      await tx
        .updateTable("language_model_files")
        .set({ is_ready: true })
        .where("id", "=", file.id)
        .execute();
      if (file.kind === "adapter") await testIfNeeded(context);
      else if (file.is_next) await switchToFile(context, file.id, file.kind);
    }
    return {};
  },
});
