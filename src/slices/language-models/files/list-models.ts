import { z } from "zod";
import { type Machine, ModelFileError } from "#engines/model-files/port.ts";
import { serverText } from "#kernel/declare/server-text.ts";
import { seesModels } from "../policy.ts";
import { type ModelKind, modelKindField } from "../schema.ts";
import { operation } from "../tables.ts";
import { catalog, machineProblem, modelTitle, neededMemory, recommendedModel } from "./catalog.ts";
import { adapterId, allFiles, placeFor } from "./files.ts";

const ModelDownload = z
  .object({
    machineId: z.string(),
    machine: z.string().meta({ description: "A node, or the tutoring server." }),
    bytesDone: z.int(),
    problem: serverText.nullable().meta({ description: "Why it has stopped. It's tried again later." }),
  })
  .meta({ id: "ModelDownload", description: "A machine that doesn't have the whole file yet." });

const OpenModel = z
  .object({
    name: z.string().meta({ description: "For `language-models.pullModel`." }),
    title: z.string(),
    about: z
      .object({ publisher: z.string(), summary: serverText, license: z.string(), url: z.string() })
      .nullable()
      .meta({ description: "Null for a file that isn't in Lyceum's list." }),
    bytes: z.int().meta({ description: "The size of the file." }),
    memoryBytes: z.int().meta({ description: "About how much memory it needs." }),
    isRecommended: z.boolean().meta({
      description:
        "The largest one that the machine runs well. It says nothing about the quality of its answers.",
    }),
    obstacle: serverText.nullable().meta({ description: "Why the machine can't take it." }),
    state: z.enum(["available", "downloading", "downloaded", "in_use"]),
    sha256: z
      .string()
      .nullable()
      .meta({ description: "What the file is checked against. Null until it's pulled." }),
    downloads: z.array(ModelDownload),
    adapter: z
      .object({
        fileName: z.string(),
        bytes: z.int(),
        isReady: z.boolean(),
        downloads: z.array(ModelDownload),
      })
      .nullable()
      .meta({ description: "Its LoRA adapter." }),
  })
  .meta({ id: "OpenModel", description: "A model that Lyceum can run itself." });

/** Lyceum's list first, then other files that the school has pulled, then those in the model folder. */
export const listModels = operation({
  name: "language-models.listModels",
  summary: "Lists the open models that Lyceum can download and run, and says which fits your machine.",
  kind: "read",
  input: z.strictObject({ kind: modelKindField.default("chat") }),
  output: z.object({
    machine: z
      .object({ name: z.string(), memoryBytes: z.int(), cores: z.int() })
      .nullable()
      .meta({ description: "The node that answers, or the tutoring server. Null if that can't be reached." }),
    problem: serverText.nullable().meta({ description: "Why there is no machine." }),
    models: z.array(OpenModel),
  }),
  policy: seesModels,
  async prepare({ input, modelFiles }) {
    try {
      return { machine: await placeFor(input.kind, modelFiles()).machine(), problem: null };
    } catch (error) {
      if (!(error instanceof ModelFileError)) throw error;
      return { machine: null, problem: error.message };
    }
  },
  async handle({ db, input: { kind }, facts: { machine, problem } }) {
    const rows = await allFiles(db);
    const reported = await db.selectFrom("language_model_downloads").selectAll().orderBy("machine").execute();
    const downloads = (id: string) =>
      reported
        .filter((each) => each.file_id === id)
        .map((each) => ({
          machineId: each.machine_id,
          machine: each.machine,
          bytesDone: each.bytes_done,
          problem: each.problem,
        }));
    const recommended = machine === null ? undefined : recommendedModel(kind, machine);
    const pulled = rows.filter((row) => row.kind === kind);
    const models = [...offeredSizes(kind, pulled, machine)].map(
      ([name, bytes]): z.output<typeof OpenModel> => {
        const listed = catalog.find((model) => model.name === name);
        const row = pulled.find(({ id }) => id === name);
        const adapter = rows.find(({ id }) => id === adapterId(name));
        const pulledState = row?.is_used ? "in_use" : row?.is_ready ? "downloaded" : "downloading";
        return {
          name,
          title: modelTitle(name),
          about: listed ? { ...listed, url: `https://huggingface.co/${listed.repository}` } : null,
          bytes,
          memoryBytes: neededMemory(name, bytes),
          isRecommended: name === recommended?.name,
          obstacle: row === undefined && machine !== null ? machineProblem(machine, name, bytes) : null,
          state: row === undefined ? "available" : pulledState,
          sha256: row?.sha256 ?? null,
          downloads: downloads(name),
          adapter: adapter
            ? {
                fileName: adapter.label,
                bytes: adapter.bytes,
                isReady: adapter.is_ready,
                downloads: downloads(adapter.id),
              }
            : null,
        };
      },
    );
    return { machine, problem, models };
  },
});

/** The size of each model by its name. Files in the folder don't say what they are, and are offered as chat models. */
function offeredSizes(
  kind: ModelKind,
  pulled: readonly { id: string; bytes: number }[],
  machine: Machine | null,
) {
  const sizes = new Map(
    catalog.filter((model) => model.kind === kind).map(({ name, bytes }) => [name, bytes]),
  );
  for (const { id, bytes } of pulled) sizes.set(id, bytes);
  for (const { fileName, bytes } of kind === "chat" ? (machine?.folderFiles ?? []) : [])
    if (!sizes.has(fileName) && !catalog.some((model) => model.fileName === fileName))
      sizes.set(fileName, bytes);
  return sizes;
}
