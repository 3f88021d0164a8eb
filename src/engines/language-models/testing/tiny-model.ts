/**
 * A Llama model with random weights, small enough to make in a test. It writes nonsense, but through the real runtime.
 * The format: https://github.com/ggml-org/ggml/blob/master/docs/gguf.md
 */
import { seededRandom } from "#base/random.ts";

const width = 32;
const alignment = 32;
const types = { uint32: 4, int32: 5, float32: 6, string: 8, array: 9 };

const u32 = (value: number) => Buffer.from(Uint32Array.of(value).buffer);
const u64 = (value: number) => Buffer.from(BigUint64Array.of(BigInt(value)).buffer);
const string = (text: string) => Buffer.concat([u64(Buffer.byteLength(text)), Buffer.from(text)]);
const list = (type: number, items: Buffer[]) => [u32(types.array), u32(type), u64(items.length), ...items];

const text = (value: string) => [u32(types.string), string(value)];
const float = (value: number) => [u32(types.float32), Buffer.from(Float32Array.of(value).buffer)];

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
    "general.architecture": text("llama"),
    "llama.context_length": [u32(types.uint32), u32(2_048)],
    "llama.embedding_length": [u32(types.uint32), u32(width)],
    "llama.feed_forward_length": [u32(types.uint32), u32(width)],
    "llama.block_count": [u32(types.uint32), u32(1)],
    "llama.attention.head_count": [u32(types.uint32), u32(1)],
    "llama.attention.layer_norm_rms_epsilon": float(1e-5),
    "tokenizer.ggml.model": text("llama"),
    "tokenizer.ggml.tokens": list(types.string, tokens.map(string)),
    "tokenizer.ggml.token_type": list(types.int32, tokenTypes.map(u32)),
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
    "general.architecture": text("llama"),
    "general.type": text("adapter"),
    "adapter.type": text("lora"),
    "adapter.lora.alpha": float(64),
  };
  return ggufFile(settings, [
    { name: "blk.0.ffn_down.weight.lora_a", columns: modelWidth, rows: 8 },
    { name: "blk.0.ffn_down.weight.lora_b", columns: 8, rows: modelWidth },
  ]);
}

function ggufFile(
  settings: Record<string, Buffer[]>,
  tensors: readonly { name: string; columns: number; rows: number }[],
): Buffer {
  const entries = Object.entries(settings);
  const parts: Buffer[] = [Buffer.from("GGUF"), u32(3), u64(tensors.length), u64(entries.length)];
  for (const [name, value] of entries) parts.push(string(name), ...value);
  let count = 0;
  for (const { name, columns, rows } of tensors) {
    parts.push(string(name), u32(2), u64(columns), u64(rows), u32(0), u64(4 * count));
    count += columns * rows;
  }
  const head = Buffer.concat(parts);
  const weights = Float32Array.from(seededRandom(1).bytes(count), (byte) => byte / 128 - 1);
  return Buffer.concat([head, Buffer.alloc(-head.length & (alignment - 1)), Buffer.from(weights.buffer)]);
}
