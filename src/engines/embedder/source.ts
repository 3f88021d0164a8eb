/** Where an embedding model comes from, and how to use it. */
import type { GateThresholds } from "./port.ts";

export type ModelSource = ModelFile | ModelServer;

/** A model in a GGUF file. */
export interface ModelFile extends Usage {
  readonly path: string;
  /** The checksum that the file must have, if we know it. */
  readonly sha256: string | null;
  /** What admins call it. Default: the name of the file. */
  readonly name?: string;
}

/** A server with OpenAI's `/embeddings`. */
export interface ModelServer extends Usage {
  /** The base of the API, such as `http://localhost:11434/v1`. */
  readonly url: string;
  readonly model: string;
  readonly key: string | null;
}

interface Usage {
  /** Some models were trained with a few words before each text, such as `query:`. */
  readonly questionPrefix: string;
  readonly passagePrefix: string;
  readonly tokensMax: number;
  /** What is known about the model. `withCalibration` measures both. */
  readonly gate: GateThresholds;
  readonly isEnglishOnly: boolean;
}
