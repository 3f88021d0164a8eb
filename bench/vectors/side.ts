/** One side of the comparison, in its own process so that its memory can be measured. */
import { DatabaseSync } from "node:sqlite";
import { load } from "sqlite-vec";
import { largest } from "#engines/text-index/ranking/fusion.ts";
import { scanFor } from "#engines/text-index/ranking/scan.ts";
import { joinVectors, packVector } from "#engines/text-index/ranking/vectors.ts";
import { dimensions, generatedVector } from "./generated.ts";

export interface Measured {
  readonly ms: number;
  readonly nearest: readonly number[];
  /** The memory of the whole process, with Node. */
  readonly bytes: number;
}

const [side, file = "", countText] = process.argv.slice(2);
const count = Number(countText);
const nearestMax = 10;
/** The passages of one book. */
const segmentSize = 1_000;
const database = new DatabaseSync(file, { allowExtension: true });
database.exec("pragma synchronous = off");

function insertAll(sql: string, pack: (vector: Float32Array) => Uint8Array | Int8Array): void {
  const insert = database.prepare(sql);
  database.exec("begin");
  for (let id = 0; id < count; id++) insert.run(BigInt(id), pack(generatedVector(id)));
  database.exec("commit");
}

function buildOurs() {
  database.exec("create table vectors (id integer primary key, vector blob not null)");
  insertAll("insert into vectors values (?, ?)", packVector);
  const select = database.prepare(
    `select vector from vectors where id >= ? order by id limit ${segmentSize}`,
  );
  const segments = Array.from({ length: count / segmentSize }, (_, at) =>
    joinVectors(select.all(at * segmentSize).map(({ vector }) => vector as Uint8Array)),
  );
  return (question: Float32Array) => {
    const cosines = new Float32Array(count);
    const scan = scanFor(question);
    for (const [at, segment] of segments.entries()) scan(segment, cosines.subarray(at * segmentSize));
    return largest(cosines, nearestMax);
  };
}

/** Also in 8 bits and in memory. For vectors of length 1, its default distance ranks like the cosine. */
function buildTheirs() {
  load(database);
  database.exec(
    `pragma mmap_size = ${2 ** 30}; create virtual table vectors using vec0 (vector int8[${dimensions}])`,
  );
  const pack = (vector: Float32Array) => {
    const packed = new Int8Array(dimensions);
    for (let at = 0; at < dimensions; at++) packed[at] = Math.floor((vector[at] ?? 0) * 1_200 + 0.5);
    return packed;
  };
  insertAll("insert into vectors (rowid, vector) values (?, vec_int8(?))", pack);
  const select = database.prepare(
    `select rowid from vectors where vector match vec_int8(?) and k = ${nearestMax}`,
  );
  return (question: Float32Array) => select.all(pack(question)).map(({ rowid }) => Number(rowid));
}

let search: ReturnType<typeof buildOurs> | null = null;

// The first question includes the build.
process.on("message", (number: number) => {
  const start = performance.now();
  search ??= side === "ours" ? buildOurs() : buildTheirs();
  const nearest = search(generatedVector(count + number));
  const ms = performance.now() - start;
  process.send?.({ ms, nearest, bytes: process.memoryUsage.rss() } satisfies Measured);
});
