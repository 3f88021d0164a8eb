import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ModelFile } from "./source.ts";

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

/** How another model is used, as long as nothing is known about it. 512 tokens hold a passage in any language. */
export const unknownModel = {
  questionPrefix: "",
  passagePrefix: "",
  gate: builtInModel.gate,
  tokensMax: 512,
  isEnglishOnly: false,
} as const;

let englishWords: ReadonlySet<string> | undefined;

/** Whether the built-in model has a token for the whole word. It's our English dictionary while another model runs. */
export function isEnglishWord(word: string): boolean {
  englishWords ??= new Set(readTokens().flatMap((token) => (token.startsWith("▁") ? [token.slice(1)] : [])));
  return englishWords.has(word);
}

/** In GGUF, the key is followed by two types of 4 bytes and a count. Each string has its length first, in 8 bytes. */
function readTokens(): string[] {
  const [bytes, key] = [readFileSync(builtInModel.path), "tokenizer.ggml.tokens"];
  const countAt = bytes.indexOf(key) + key.length + 8;
  let end = countAt + 8;
  return Array.from({ length: bytes.readUInt32LE(countAt) }, () => {
    const start = end + 8;
    end = start + bytes.readUInt32LE(end);
    return bytes.toString("utf8", start, end);
  });
}
