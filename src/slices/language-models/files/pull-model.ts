import { z } from "zod";
import { ModelFileError, type ModelFiles } from "#engines/model-files/port.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { managesModels } from "../policy.ts";
import { modelKindField, modelNameField } from "../schema.ts";
import { type ModelFilesTable, operation } from "../tables.ts";
import { catalog, machineProblem, modelTitle, sourceNamed } from "./catalog.ts";
import { allFiles, findFile, placeFor } from "./files.ts";
import { switchToFile } from "./switch-to-file.ts";

const filesMax = 20;

/**
 * It returns immediately. `language-models.listModels` shows the progress. For a model that is already there, it only switches
 * to it, or continues a download that has failed.
 */
export const pullModel = operation({
  name: "language-models.pullModel",
  summary: "Downloads an open model to every machine that needs it, and uses it when it's ready.",
  kind: "command",
  input: z.strictObject({
    name: modelNameField,
    kind: modelKindField.default("chat").meta({ description: "Only for a file that isn't in the list." }),
    use: z.boolean().default(true).meta({ description: "False to only download it." }),
  }),
  output: z.object({}),
  policy: managesModels,
  refusals: {
    model_unavailable: "failed_precondition",
    model_too_large: "failed_precondition",
    too_many_models: "failed_precondition",
  },
  examples: [{ summary: "Phi-3 mini", input: { name: "phi-3-mini" } }],
  async prepare({ input: { name, ...input }, read, now, services: { languageModels } }) {
    const known = await read((db) => findFile(db, name));
    if (known !== undefined && known.kind !== "adapter") return { ...known, kind: known.kind };
    const kind = catalog.find((model) => model.name === name)?.kind ?? input.kind;
    const files = placeFor(kind, { node: languageModels.nodeFiles, chat: languageModels.host.files });
    const { repository, fileName: path, revision, sha256, bytes } = await lookUp(files, name).catch(refuse);
    const unused = { is_ready: false, is_used: false, is_next: false, requested_at: now };
    return { id: name, kind, label: modelTitle(name), repository, path, revision, sha256, bytes, ...unused };
  },
  async handle(context) {
    const { tx, now, input, facts } = context;
    const { id, kind } = facts;
    const row: ModelFilesTable | undefined = await findFile(tx, id);
    if (row === undefined) {
      if ((await allFiles(tx)).length >= filesMax)
        throw new Refusal("too_many_models", `You can keep ${filesMax} models. Delete one first.`);
      await tx
        .insertInto("language_model_files")
        .values({ ...facts, is_ready: false, is_used: false })
        .execute();
    }
    await tx.updateTable("language_model_files").set({ requested_at: now }).where("id", "=", id).execute();
    await tx
      .updateTable("language_model_downloads")
      .set({ problem: null })
      .where("file_id", "=", id)
      .execute();
    if (!input.use) return {};
    if (row?.is_ready) await switchToFile(context, id, kind);
    else {
      await tx.updateTable("language_model_files").set({ is_next: false }).where("kind", "=", kind).execute();
      await tx.updateTable("language_model_files").set({ is_next: true }).where("id", "=", id).execute();
    }
    return {};
  },
});

async function lookUp(files: ModelFiles, name: string) {
  const source = sourceNamed(name);
  if (source === null) {
    const names = catalog.map((model) => model.name).join(", ");
    throw invalidField("name", `Choose one of ${names}. Or name a file: owner/repository/file.gguf.`);
  }
  const file = await files.resolve(source);
  const problem = machineProblem(await files.machine(), name, file.bytes);
  if (problem !== null) throw new Refusal("model_too_large", problem);
  return file;
}

function refuse(error: unknown): never {
  throw error instanceof ModelFileError ? new Refusal("model_unavailable", error.message) : error;
}
