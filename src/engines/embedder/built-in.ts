import { fileURLToPath } from "node:url";
import type { GateThresholds } from "./port.ts";

/** An embedding model in a GGUF file, and how to use it. */
export interface ModelFile {
  readonly path: string;
  /** The checksum that the file must have, if we know it. */
  readonly sha256: string | null;
  /** Some models were trained with a few words before each text, such as `query:`. */
  readonly questionPrefix: string;
  readonly passagePrefix: string;
  readonly gate: GateThresholds;
  readonly tokensMax: number;
  readonly isEnglishOnly: boolean;
}

/** The model that comes with Lyceum. See `models/README.md`. */
export const builtInModel: ModelFile = {
  path: fileURLToPath(import.meta.resolve("../../../models/all-minilm-l6-v2-q4_0.gguf")),
  sha256: "7957876a0c593e024643471cbbd0252ef564947e2aad410f7a2cbae1ecd7ca06",
  questionPrefix: "",
  passagePrefix: "",
  gate: { answer: 0.33, closest: 0.25 },
  tokensMax: 256,
  isEnglishOnly: true,
};
