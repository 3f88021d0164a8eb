/** Keeps vectors on disk between runs. Embedding a book takes a minute, and everything else takes seconds. */
import { hash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Embedder } from "#engines/embedder/port.ts";
import { BadInput } from "./inputs.ts";

/** The same embedder, with a cache. It fails if the model does, so that no figure silently measures words alone. */
export function withVectorCache(embedder: Embedder, file: string): Embedder {
  mkdirSync(dirname(file), { recursive: true });
  const database = new DatabaseSync(file, { timeout: 10_000 });
  database.exec(`pragma journal_mode = wal; pragma synchronous = normal;
    create table if not exists vectors (key text primary key, vector blob)`);
  const select = database.prepare("select vector from vectors where key = ?");
  const insert = database.prepare("insert or replace into vectors values (?, ?)");
  const failure = async () =>
    new BadInput((await embedder.status()).problem ?? "The embedding model failed.");
  return {
    ...embedder,
    async model() {
      const model = await embedder.model();
      if (model === null) throw await failure();
      return model;
    },
    async embed(texts, use) {
      const model = await embedder.model();
      const vectors: Float32Array[] = [];
      for (const text of texts) {
        const key = hash("sha256", `${model?.id}\n${use === "question" ? "q" : "p"}\n${text}`);
        const stored = select.get(key)?.vector;
        if (stored instanceof Uint8Array) {
          vectors.push(new Float32Array(stored.slice().buffer));
          continue;
        }
        const [vector] = (await embedder.embed([text], use)) ?? [];
        if (vector === undefined) throw await failure();
        insert.run(key, new Uint8Array(vector.slice().buffer));
        vectors.push(vector);
      }
      return vectors;
    },
    async close() {
      database.close();
      await embedder.close();
    },
  };
}
