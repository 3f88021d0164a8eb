import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { after, type TestContext, test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { builtInModel, unknownModel } from "./built-in.ts";
import { withCalibration } from "./calibrated.ts";
import { openEmbedder } from "./open.ts";
import { cosine } from "./port.ts";
import { probeEveryMs } from "./same-model.ts";

const question = "Why is the sea salty?";
const passage = "Rivers wash salt into the sea.";
/** All tests share it, so it starts once, and has the texts of the calibration in its cache. */
const real = openEmbedder(builtInModel, { threads: 1 });
after(() => real.close());

/** The built-in model behind a server. `server.change` turns its vectors into those of another model. */
async function embedderOnServer(t: TestContext) {
  const server = { change: (vector: number[]) => vector };
  const http = createServer(async (request, response) => {
    const { input } = (await json(request)) as { input: string[] };
    const [vector = []] = (await real.embed(input, "passage")) ?? [];
    response.end(JSON.stringify({ data: [{ embedding: server.change([...vector]) }] }));
  });
  await once(http.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(http.address() as AddressInfo).port}/v1`;
  const folder = await mkdtemp(join(tmpdir(), "lyceum-calibration-"));
  const clock = new ManualClock(0);
  const source = { ...unknownModel, url, model: "test", key: null };
  const embedder = withCalibration(openEmbedder(source, { clock }), folder);
  t.after(async () => {
    http.close().closeAllConnections();
    await Promise.all([embedder.close(), rm(folder, { recursive: true })]);
  });
  return { embedder, server, clock };
}

test("a server that switches to another model is noticed and measured again", async (t) => {
  const { embedder, server, clock } = await embedderOnServer(t);
  async function workingModelId() {
    const [indexed] = (await embedder.embed([passage], "index")) ?? [];
    const [asked] = (await embedder.embed([question], "question")) ?? [];
    assert(indexed !== undefined && asked !== undefined && cosine(asked, indexed) > 0.4);
    return (await embedder.model())?.id;
  }
  const ids = [await workingModelId()];
  const switches = [
    { change: (vector: number[]) => vector.toReversed(), afterMs: probeEveryMs },
    { change: (vector: number[]) => [0, ...vector], afterMs: 0 },
  ];
  for (const { change, afterMs } of switches) {
    server.change = change;
    clock.advance(afterMs);
    assert.equal(await embedder.embed([passage], "index"), null);
    clock.advance(probeEveryMs);
    ids.push(await workingModelId());
  }
  assert.equal(new Set(ids).size, 3);
});

test("a server that gives every text the same vector isn't used", async (t) => {
  const { embedder, server } = await embedderOnServer(t);
  server.change = () => [1, 0];
  assert.equal(await embedder.embed([passage], "index"), null);
  assert.match((await embedder.status()).problem ?? "", /embedding model/);
});
