/** A Llama model with random weights, small enough to make in a test. It writes nonsense, but through the real runtime. */

import { seededRandom } from "#base/random.ts";
import { gguf, ggufHeader } from "../../model-files/conversion/gguf.ts";

const width = 32;

/** The bytes of the GGUF file. */
export function tinyModel(): Buffer {
  const bytes = Array.from(
    { length: 256 },
    (_each, byte) => `<0x${byte.toString(16).toUpperCase().padStart(2, "0")}>`,
  );
  const tokens = ["<unk>", "<s>", "</s>", "▁", ...bytes];
  // Unknown, control, control, normal, and bytes.
  const tokenTypes = [2, 3, 3, 1, ...bytes.map(() => 6)];
  const settings = {
    "general.architecture": gguf.text("llama"),
    "llama.context_length": gguf.count(2_048),
    "llama.embedding_length": gguf.count(width),
    "llama.feed_forward_length": gguf.count(width),
    "llama.block_count": gguf.count(1),
    "llama.attention.head_count": gguf.count(1),
    "llama.attention.layer_norm_rms_epsilon": gguf.float(1e-5),
    "tokenizer.ggml.model": gguf.text("llama"),
    "tokenizer.ggml.tokens": gguf.texts(tokens),
    "tokenizer.ggml.token_type": gguf.integers(tokenTypes),
  };
  const matrices = ["attn_q", "attn_k", "attn_v", "attn_output", "ffn_gate", "ffn_up", "ffn_down"];
  const tensors = [
    ...["token_embd", "output"].map((name) => ({ name, rows: tokens.length })),
    ...["output_norm", "blk.0.attn_norm", "blk.0.ffn_norm"].map((name) => ({ name, rows: 1 })),
    ...matrices.map((name) => ({ name: `blk.0.${name}`, rows: width })),
  ];
  return ggufFile(
    settings,
    tensors.map(({ name, rows }) => ({ name: `${name}.weight`, columns: width, rows })),
  );
}

/** A LoRA adapter of rank 8 for `tinyModel`. With another `modelWidth`, it's for some other model. */
export function tinyAdapter(modelWidth = width): Buffer {
  const settings = {
    "general.architecture": gguf.text("llama"),
    "general.type": gguf.text("adapter"),
    "adapter.type": gguf.text("lora"),
    "adapter.lora.alpha": gguf.float(64),
  };
  return ggufFile(settings, [
    { name: "blk.0.ffn_down.weight.lora_a", columns: modelWidth, rows: 8 },
    { name: "blk.0.ffn_down.weight.lora_b", columns: 8, rows: modelWidth },
  ]);
}

function ggufFile(
  settings: Record<string, Buffer>,
  tensors: readonly { name: string; columns: number; rows: number }[],
): Buffer {
  const header = ggufHeader(
    settings,
    tensors.map(({ name, columns, rows }) => ({ name, dimensions: [columns, rows] })),
  );
  const count = tensors.reduce((sum, { columns, rows }) => sum + columns * rows, 0);
  const weights = Float32Array.from(seededRandom(1).bytes(count), (byte) => byte / 128 - 1);
  return Buffer.concat([header, Buffer.from(weights.buffer)]);
}
