/** A tiny model in the publisher's format, from its conversion to its scores. */
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import test from "node:test";
import { ManualClock } from "#base/clock.ts";
import { seededRandom } from "#base/random.ts";
import { readConverted } from "../model-files/conversion/convert.ts";
import { openReranker, waitingMax } from "./open.ts";

const width = 32;
const positions = 66;
const tokens = ["<s>", "<pad>", "</s>", "<unk>", "▁", "▁sun", "▁moon"];

function weights(): Buffer {
  const layer = "roberta.encoder.layer.0";
  const inLayer = [
    "attention.self.query",
    "attention.self.key",
    "attention.self.value",
    "attention.output.dense",
    "intermediate.dense",
    "output.dense",
  ];
  const shapes = new Map([
    ["classifier.out_proj.bias", [1]],
    ["classifier.out_proj.weight", [1, width]],
    ["roberta.embeddings.position_ids", [1, positions]],
    ["roberta.embeddings.position_embeddings.weight", [positions, width]],
    ["roberta.embeddings.token_type_embeddings.weight", [1, width]],
    ["roberta.embeddings.word_embeddings.weight", [tokens.length, width]],
  ]);
  for (const name of ["classifier.dense", ...inLayer.map((each) => `${layer}.${each}`)])
    shapes.set(`${name}.weight`, [width, width]).set(`${name}.bias`, [width]);
  for (const name of ["roberta.embeddings", `${layer}.attention.output`, `${layer}.output`])
    shapes.set(`${name}.LayerNorm.weight`, [width]).set(`${name}.LayerNorm.bias`, [width]);
  let end = 0;
  const entries = [...shapes].map(([name, shape]) => {
    const start = end;
    end += shape.reduce((product, each) => product * each, 4);
    return [name, { dtype: "F32", shape, data_offsets: [start, end] }];
  });
  const header = Buffer.from(JSON.stringify(Object.fromEntries(entries)));
  const values = Float32Array.from(seededRandom(1).bytes(end / 4), (byte) => byte / 128 - 1);
  return Buffer.concat([
    Buffer.from(BigUint64Array.of(BigInt(header.length)).buffer),
    header,
    Buffer.from(values.buffer),
  ]);
}

const files: Record<string, Buffer | string> = {
  "model.safetensors": weights(),
  "config.json": JSON.stringify({
    hidden_size: width,
    intermediate_size: width,
    layer_norm_eps: 1e-5,
    max_position_embeddings: positions,
    num_attention_heads: 1,
    num_hidden_layers: 1,
  }),
  "tokenizer.json": JSON.stringify({
    normalizer: { precompiled_charsmap: Buffer.alloc(8).toString("base64") },
    added_tokens: [0, 1, 2, 3].map((id) => ({ id })),
    model: { vocab: tokens.map((token) => [token, -1]) },
  }),
};

async function* read(name: string, offset: number) {
  yield Buffer.from(files[name] ?? "").subarray(offset);
}
const converted = (offset = 0) => buffer(readConverted(read, offset));

test("a conversion always gives the same bytes, wherever a download continues", async () => {
  const whole = await converted();
  assert.equal(hash("sha256", whole), "72076555ef9ed15da76db83f43e0c2e56d88d4ced3515be3dfadb08866f3d2bd");
  for (const offset of [1, whole.length >> 1, whole.length - 1])
    assert.deepEqual(await converted(offset), whole.subarray(offset));
});

test("a converted model scores texts, and a missing, busy, late or broken one gives no scores (long)", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), "lyceum-reranker-"));
  const clock = new ManualClock(0);
  const problems: string[] = [];
  let path: string | null = null;
  const reranker = openReranker(async () => path, { clock, onProblem: (problem) => problems.push(problem) });
  t.after(() => reranker.close().then(() => rm(folder, { recursive: true })));
  const score = () => reranker.score("sun", ["sun", "moon ".repeat(500)]);
  assert.equal(await score(), null);

  path = join(folder, "tiny.gguf");
  await writeFile(path, await converted());
  const crowd = await Promise.all(Array.from({ length: waitingMax.questions + 1 }, score));
  assert.deepEqual([problems, new Set(crowd[0]).size, crowd.at(-1)], [[], 2, null]);
  assert.equal(crowd.at(-2), null, "the last place is for someone else");

  const late = score();
  await Promise.resolve();
  clock.advance(waitingMax.ms);
  assert.equal(await late, null);

  path = import.meta.filename;
  assert.deepEqual([await score(), await score(), problems.length], [null, null, 1]);
});
