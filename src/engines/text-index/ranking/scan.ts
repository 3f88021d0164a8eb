/** Compares a question with every vector. That is exact, needs no index, and any filter can be applied first. */
import { createRequire } from "node:module";
import { lanes, largestOf, paddedLength, scaleBytes } from "./vectors.ts";

/** Writes the cosine of the question with each of the joined vectors to the beginning of `cosines`. */
export type Scan = (joined: Uint8Array, cosines: Float32Array) => void;

/** Works on every processor. */
export function plainScan(question: Float32Array): Scan {
  const bytes = scaleBytes + paddedLength(question);
  return (joined, cosines) => {
    const view = new DataView(joined.buffer, joined.byteOffset);
    for (let from = 0; from < joined.length; from += bytes) {
      let sum = 0;
      for (let at = 0; at < question.length; at++)
        sum += (question[at] ?? 0) * view.getInt8(from + scaleBytes + at);
      cosines[from / bytes] = sum * view.getFloat32(from, true);
    }
  };
}

/** The loop of `plainScan` in WebAssembly, because JavaScript has no SIMD. The question is at address 0, in 16 bits. */
const program = `
(memory (export "memory") 2)
(func (export "scan") (param $row i32) (param $end i32) (param $questionEnd i32) (param $unit f32) (param $out i32)
  (local $at i32) (local $scale f32) (local $sum v128)
  (loop $rows
    (local.set $scale (f32.mul (f32.load (local.get $row)) (local.get $unit)))
    (local.set $row (i32.add (local.get $row) (i32.const ${scaleBytes})))
    (local.set $sum (v128.const i32x4 0 0 0 0))
    (local.set $at (i32.const 0))
    (loop $numbers
      (local.set $sum (i32x4.add (local.get $sum) (i32x4.add
        (i32x4.dot_i16x8_s (v128.load8x8_s (local.get $row)) (v128.load (local.get $at)))
        (i32x4.dot_i16x8_s (v128.load8x8_s offset=8 (local.get $row)) (v128.load offset=16 (local.get $at))))))
      (local.set $row (i32.add (local.get $row) (i32.const ${lanes})))
      (local.set $at (i32.add (local.get $at) (i32.const ${2 * lanes})))
      (br_if $numbers (i32.lt_u (local.get $at) (local.get $questionEnd))))
    (f32.store (local.get $out) (f32.mul (local.get $scale) (f32.convert_i32_s (i32.add
      (i32.add (i32x4.extract_lane 0 (local.get $sum)) (i32x4.extract_lane 1 (local.get $sum)))
      (i32.add (i32x4.extract_lane 2 (local.get $sum)) (i32x4.extract_lane 3 (local.get $sum)))))))
    (local.set $out (i32.add (local.get $out) (i32.const 4)))
    (br_if $rows (i32.lt_u (local.get $row) (local.get $end)))))`;

/** The program's memory. Vectors are copied there in portions that fit the processor's cache. */
const layout = { cosinesAt: 32_768, rowsAt: 65_536, rowsBytes: 65_536 };
/**
 * The question's vector is quantized to whole numbers up to this size. That is small enough for a sum over 16,384 dimensions to
 * fit 32 bits.
 */
const questionSteps = 1_023;

interface Program {
  readonly memory: { readonly buffer: ArrayBuffer };
  scan(row: number, end: number, questionEnd: number, unit: number, out: number): void;
}

/** Node's types don't describe it. */
declare const WebAssembly: {
  validate(code: Uint8Array): boolean;
  Module: new (code: Uint8Array) => object;
  Instance: new (module: object) => { readonly exports: Program };
};

let loaded: Program | null | undefined;

function load(): Program | null {
  // Not imported, because a node without a model never needs it.
  const assembler = createRequire(import.meta.url)("watr/compile") as { default(text: string): Uint8Array };
  const code = assembler.default(program);
  return WebAssembly.validate(code) ? new WebAssembly.Instance(new WebAssembly.Module(code)).exports : null;
}

/** The fastest scan that this processor can do. */
export function scanFor(question: Float32Array): Scan {
  if (loaded === undefined) loaded = load();
  if (loaded === null) return plainScan(question);
  const { memory, scan } = loaded;
  const { cosinesAt, rowsAt, rowsBytes } = layout;
  const unit = largestOf(question) / questionSteps;
  const steps = new Int16Array(paddedLength(question));
  steps.set(question.map((value) => Math.round(value / unit)));
  const bytes = scaleBytes + steps.length;
  const portionBytes = rowsBytes - (rowsBytes % bytes);
  const rows = new Uint8Array(memory.buffer, rowsAt);
  const results = new Float32Array(memory.buffer, cosinesAt);
  return (joined, cosines) => {
    new Int16Array(memory.buffer).set(steps);
    for (let from = 0; from < joined.length; from += portionBytes) {
      const portion = joined.subarray(from, from + portionBytes);
      rows.set(portion);
      scan(rowsAt, rowsAt + portion.length, steps.byteLength, unit, cosinesAt);
      cosines.set(results.subarray(0, portion.length / bytes), from / bytes);
    }
  };
}
