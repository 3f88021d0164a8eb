/**
 * The open models that Lyceum offers. Each comes from its publisher's own repository, and needs no account.
 * Checksums aren't listed: the hub names one when an admin chooses the model, and every node checks against that.
 * Only the reranker has a fixed one, because it's converted to GGUF as it arrives.
 */
import { multilingualReranker } from "#engines/model-files/conversion/convert.ts";
import { memoryProblem } from "#engines/model-files/memory.ts";
import type { Machine, ModelSource } from "#engines/model-files/port.ts";
import { noSpace } from "#engines/model-files/transfer.ts";
import type { ModelKind } from "../schema.ts";

export interface CatalogModel extends ModelSource {
  /** For `lyceum language-models pull`. It's stored, so it must never change. */
  readonly name: string;
  readonly kind: ModelKind;
  readonly title: string;
  readonly publisher: string;
  readonly summary: string;
  readonly license: string;
  /** Rounded. */
  readonly bytes: number;
  /** The weights and the context, while it runs. */
  readonly memoryBytes: number;
  /** With fewer cores, it's too slow. Null if it's never named as the best fit. */
  readonly coresMin: number | null;
}

/** The models that a school can download. Those of each kind are ordered from the least to the most demanding. */
export const catalog: readonly CatalogModel[] = [
  {
    name: "qwen2.5-1.5b",
    kind: "chat",
    title: "Qwen2.5 1.5B",
    publisher: "Alibaba",
    summary: "For weak machines. Writes short explanations in many languages.",
    license: "Apache-2.0",
    repository: "Qwen/Qwen2.5-1.5B-Instruct-GGUF",
    fileName: "qwen2.5-1.5b-instruct-q4_k_m.gguf",
    bytes: 1.12e9,
    memoryBytes: 1.7e9,
    coresMin: 1,
  },
  {
    name: "smollm2-1.7b",
    kind: "chat",
    title: "SmolLM2 1.7B",
    publisher: "Hugging Face",
    summary: "Writes short explanations in English. The tutor was developed with it.",
    license: "Apache-2.0",
    repository: "HuggingFaceTB/SmolLM2-1.7B-Instruct-GGUF",
    fileName: "smollm2-1.7b-instruct-q4_k_m.gguf",
    bytes: 1.06e9,
    memoryBytes: 2.1e9,
    coresMin: 1,
  },
  {
    name: "phi-3-mini",
    kind: "chat",
    title: "Phi-3 mini",
    publisher: "Microsoft",
    summary: "Stronger at math and code, mainly in English. Best with 8 cores or more.",
    license: "MIT",
    repository: "microsoft/Phi-3-mini-4k-instruct-gguf",
    fileName: "Phi-3-mini-4k-instruct-q4.gguf",
    bytes: 2.39e9,
    memoryBytes: 4.3e9,
    coresMin: 8,
  },
  {
    name: "qwen3-4b",
    kind: "chat",
    title: "Qwen3 4B",
    publisher: "Alibaba",
    summary: "As large as Phi-3 mini, for schools that teach in other languages.",
    license: "Apache-2.0",
    repository: "Qwen/Qwen3-4B-GGUF",
    fileName: "Qwen3-4B-Q4_K_M.gguf",
    bytes: 2.5e9,
    memoryBytes: 4.2e9,
    coresMin: null,
  },
  {
    name: "qwen3-8b",
    kind: "chat",
    title: "Qwen3 8B",
    publisher: "Alibaba",
    summary: "The strongest on this list, in many languages. Best with 16 cores or more.",
    license: "Apache-2.0",
    repository: "Qwen/Qwen3-8B-GGUF",
    fileName: "Qwen3-8B-Q4_K_M.gguf",
    bytes: 5.03e9,
    memoryBytes: 6.7e9,
    coresMin: 16,
  },
  {
    name: "nomic-embed",
    kind: "embedding",
    title: "Nomic Embed 1.5",
    publisher: "Nomic AI",
    summary: "A larger model for courses in English. New materials take longer to index.",
    license: "Apache-2.0",
    repository: "nomic-ai/nomic-embed-text-v1.5-GGUF",
    fileName: "nomic-embed-text-v1.5.Q8_0.gguf",
    bytes: 1.46e8,
    memoryBytes: 4e8,
    coresMin: null,
  },
  {
    name: "nomic-embed-multilingual",
    kind: "embedding",
    title: "Nomic Embed 2",
    publisher: "Nomic AI",
    summary: "For courses or students in other languages. It knows about 100.",
    license: "Apache-2.0",
    repository: "nomic-ai/nomic-embed-text-v2-moe-GGUF",
    fileName: "nomic-embed-text-v2-moe.Q8_0.gguf",
    bytes: 5.12e8,
    memoryBytes: 1e9,
    coresMin: null,
  },
  {
    name: "multilingual-reranker",
    kind: "reranker",
    title: "mMARCO MiniLM",
    publisher: "Sentence Transformers",
    summary: "Recommended for courses that aren't in English. It was trained on 14 languages.",
    license: "Apache-2.0",
    repository: multilingualReranker.repository,
    fileName: multilingualReranker.fileName,
    bytes: multilingualReranker.bytes,
    memoryBytes: 1.2e9,
    coresMin: null,
  },
];

/** The most demanding model that the machine runs at a useful speed and with memory to spare, or else the smallest that fits. */
export function recommendedModel(kind: ModelKind, machine: Machine): CatalogModel | undefined {
  const fitting = catalog.filter(
    (model) =>
      model.kind === kind &&
      model.coresMin !== null &&
      model.coresMin <= machine.cores &&
      memoryProblem(model.memoryBytes, machine.memoryBytes) === null,
  );
  return fitting.findLast(({ memoryBytes }) => memoryBytes <= 0.6 * machine.memoryBytes) ?? fitting[0];
}

/** The memory that a model needs. For one that isn't in the catalog, it's a guess from the file's size. */
export function neededMemory(name: string, bytes: number): number {
  return (
    catalog.find((model) => model.name === name)?.memoryBytes ?? Math.round(bytes + Math.min(bytes, 1.5e9))
  );
}

/** Why the machine can't take the model, or null. */
export function machineProblem(machine: Machine, name: string, bytes: number): string | null {
  const tooLarge = bytes > machine.freeDiskBytes ? noSpace(bytes).message : null;
  return memoryProblem(neededMemory(name, bytes), machine.memoryBytes) ?? tooLarge;
}

/** Besides the catalog's names: `<owner>/<repository>/<file>.gguf` on the hub, or `<file>.gguf` in the model folder. */
export function sourceNamed(name: string): ModelSource | null {
  const listed = catalog.find((model) => model.name === name);
  if (listed !== undefined) return { repository: listed.repository, fileName: listed.fileName };
  const parts = name.split("/");
  const isUnsafe = (part: string) => part === "" || part.startsWith(".") || part.includes("\\");
  if (!name.endsWith(".gguf") || parts.length === 2 || parts.some(isUnsafe)) return null;
  if (parts.length === 1) return { repository: "", fileName: name };
  return { repository: parts.slice(0, 2).join("/"), fileName: parts.slice(2).join("/") };
}

/** What people call a model: the catalog's title, or the file's name. */
export function modelTitle(name: string): string {
  const fileName = name.slice(name.lastIndexOf("/") + 1);
  return catalog.find((model) => model.name === name)?.title ?? fileName.replace(/\.gguf$/, "");
}
