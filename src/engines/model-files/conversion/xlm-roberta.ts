/** How llama.cpp wants an XLM-RoBERTa classifier described. It follows `XLMRobertaModel` in its `convert_hf_to_gguf.py`. */
import { z } from "zod";
import { gguf, type Tensor, tensorBytes } from "./gguf.ts";

const Config = z.object({
  hidden_size: z.int(),
  intermediate_size: z.int(),
  layer_norm_eps: z.number(),
  max_position_embeddings: z.int(),
  num_attention_heads: z.int(),
  num_hidden_layers: z.int(),
});
const Tokenizer = z.object({
  normalizer: z.object({ precompiled_charsmap: z.string() }),
  added_tokens: z.array(z.object({ id: z.int() })),
  model: z.object({ vocab: z.array(z.tuple([z.string(), z.number()])) }),
});
const StoredTensor = z.object({
  dtype: z.literal("F32"),
  shape: z.array(z.int()),
  data_offsets: z.tuple([z.int(), z.int()]),
});

const tokenIds = { start: 0, padding: 1, end: 2, unknown: 3 };
const tokenTypes = { normal: 1, unknown: 2, control: 3 };
/** RoBERTa counts positions from after the padding token, and llama.cpp from 0. */
const unusedPositions = tokenIds.padding + 1;
const tensorNames: Readonly<Record<string, string>> = {
  "embeddings.word_embeddings": "token_embd",
  "embeddings.position_embeddings": "position_embd",
  "embeddings.token_type_embeddings": "token_types",
  "embeddings.LayerNorm": "token_embd_norm",
  "attention.self.query": "attn_q",
  "attention.self.key": "attn_k",
  "attention.self.value": "attn_v",
  "attention.output.dense": "attn_output",
  "attention.output.LayerNorm": "attn_output_norm",
  "intermediate.dense": "ffn_up",
  "output.dense": "ffn_down",
  "output.LayerNorm": "layer_output_norm",
  "classifier.dense": "cls",
  "classifier.out_proj": "cls.output",
};

/** The metadata, from the contents of `config.json` and `tokenizer.json`. */
export function metadataOf(configJson: unknown, tokenizerJson: unknown): Record<string, Buffer> {
  const config = Config.parse(configJson);
  const { normalizer, added_tokens, model } = Tokenizer.parse(tokenizerJson);
  const types = model.vocab.map(() => tokenTypes.normal);
  for (const { id } of added_tokens)
    types[id] = id === tokenIds.unknown ? tokenTypes.unknown : tokenTypes.control;
  return {
    "general.architecture": gguf.text("bert"),
    "bert.block_count": gguf.count(config.num_hidden_layers),
    "bert.context_length": gguf.count(config.max_position_embeddings - unusedPositions),
    "bert.embedding_length": gguf.count(config.hidden_size),
    "bert.feed_forward_length": gguf.count(config.intermediate_size),
    "bert.attention.head_count": gguf.count(config.num_attention_heads),
    "bert.attention.layer_norm_epsilon": gguf.float(config.layer_norm_eps),
    "bert.attention.causal": gguf.flag(false),
    "tokenizer.ggml.model": gguf.text("t5"),
    "tokenizer.ggml.tokens": gguf.texts(model.vocab.map(([token]) => token)),
    "tokenizer.ggml.scores": gguf.floats(model.vocab.map(([, score]) => score)),
    "tokenizer.ggml.token_type": gguf.integers(types),
    "tokenizer.ggml.token_type_count": gguf.count(1),
    "tokenizer.ggml.precompiled_charsmap": gguf.bytes(Buffer.from(normalizer.precompiled_charsmap, "base64")),
    "tokenizer.ggml.add_space_prefix": gguf.flag(true),
    "tokenizer.ggml.remove_extra_whitespaces": gguf.flag(true),
    "tokenizer.ggml.bos_token_id": gguf.count(tokenIds.start),
    "tokenizer.ggml.eos_token_id": gguf.count(tokenIds.end),
    // The format spells it like this.
    "tokenizer.ggml.seperator_token_id": gguf.count(tokenIds.end),
    "tokenizer.ggml.padding_token_id": gguf.count(tokenIds.padding),
    "tokenizer.ggml.unknown_token_id": gguf.count(tokenIds.unknown),
  };
}

/** The tensors in the header of a safetensors file, in its order. `start` and `end` count from the end of that header. */
export function tensorsOf(header: unknown): (Tensor & Readonly<Record<"start" | "end", number>>)[] {
  const entries = Object.entries(z.record(z.string(), z.unknown()).parse(header));
  const tensors = entries.flatMap(([path, stored]) => {
    const [, layer, part = "", ending] =
      /^(?:roberta\.)?(?:encoder\.layer\.(\d+)\.)?(.+)\.(weight|bias)$/.exec(path) ?? [];
    const name = tensorNames[part];
    if (name === undefined) return [];
    const { shape, data_offsets } = StoredTensor.parse(stored);
    const [rows = 0, ...columns] = shape;
    const tensor = {
      name: `${layer === undefined ? "" : `blk.${layer}.`}${name}.${ending}`,
      dimensions: [...columns, name === "position_embd" ? rows - unusedPositions : rows],
    };
    const [, end] = data_offsets;
    return { ...tensor, start: end - tensorBytes(tensor), end };
  });
  return tensors.sort((one, other) => one.start - other.start);
}
