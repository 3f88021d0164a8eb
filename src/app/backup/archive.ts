/** Inside its encryption, a backup is a plain tar archive (POSIX ustar). It's written and read as a stream. */

const block = 512;
/** The largest number with eleven octal digits. Larger sizes are in base 256, like in GNU tar. */
const octalSizeMax = 0o77777777777;

/** A file in the archive. Its contents must have exactly `bytes` bytes. */
export interface ArchiveEntry {
  readonly name: string;
  readonly bytes: number;
  readonly content: AsyncIterable<Uint8Array>;
}

export class ArchiveDamaged extends Error {
  override readonly name = "ArchiveDamaged";
}

/** Yields the archive's contents. `modifiedAt` is milliseconds UTC. */
export async function* writeArchive(
  entries: AsyncIterable<ArchiveEntry>,
  modifiedAt: number,
): AsyncGenerator<Uint8Array> {
  for await (const { name, bytes, content } of entries) {
    yield header(name, bytes, modifiedAt);
    let written = 0;
    for await (const chunk of content) {
      written += chunk.length;
      yield chunk;
    }
    if (written !== bytes) throw new Error(`${name} has ${written} bytes but should have ${bytes}`);
    yield Buffer.alloc(padding(bytes));
  }
  yield Buffer.alloc(2 * block);
}

/** Passes each file in the archive to `take`, in order. `take` must read all of it, or return "stop". */
export async function readArchive(
  source: AsyncIterable<Uint8Array>,
  take: (entry: ArchiveEntry) => Promise<unknown>,
): Promise<void> {
  const chunks = source[Symbol.asyncIterator]();
  let rest: Uint8Array = new Uint8Array();
  async function* next(bytes: number): AsyncGenerator<Uint8Array> {
    for (let missing = bytes; missing > 0;) {
      if (rest.length === 0) {
        const next = await chunks.next();
        if (next.done === true) throw new ArchiveDamaged("The file is incomplete.");
        rest = next.value;
      }
      const chunk = rest.subarray(0, missing);
      rest = rest.subarray(chunk.length);
      missing -= chunk.length;
      yield chunk;
    }
  }
  const nextBuffer = async (bytes: number) => Buffer.concat(await Array.fromAsync(next(bytes)));
  try {
    for (
      let head = await nextBuffer(block);
      head.some((byte) => byte !== 0);
      head = await nextBuffer(block)
    ) {
      const { name, bytes } = parseHeader(head);
      if ((await take({ name, bytes, content: next(bytes) })) === "stop") return;
      await nextBuffer(padding(bytes));
    }
    // The source may only notice at its end that something is missing.
    while ((await chunks.next()).done !== true);
  } finally {
    await chunks.return?.();
  }
}

function header(name: string, bytes: number, modifiedAt: number): Buffer {
  const head = Buffer.alloc(block);
  if (Buffer.byteLength(name) > 100) throw new Error(`The name ${name} is too long for the archive`);
  head.write(name, 0, 100, "utf8");
  head.write("0000600\0", 100);
  head.write("0000000\0", 108);
  head.write("0000000\0", 116);
  if (bytes <= octalSizeMax) head.write(`${bytes.toString(8).padStart(11, "0")}\0`, 124);
  else {
    head[124] = 0x80;
    head.writeBigUInt64BE(BigInt(bytes), 128);
  }
  head.write(
    `${Math.floor(modifiedAt / 1_000)
      .toString(8)
      .padStart(11, "0")}\0`,
    136,
  );
  head.write("0", 156);
  head.write("ustar\x0000", 257, "latin1");
  head.write(`${checksum(head).toString(8).padStart(6, "0")}\0 `, 148);
  return head;
}

function parseHeader(head: Buffer): { name: string; bytes: number } {
  const text = (start: number, end: number) => head.toString("utf8", start, end).replace(/\0[\s\S]*$/, "");
  if (text(257, 262) !== "ustar" || Number.parseInt(text(148, 156), 8) !== checksum(head))
    throw new ArchiveDamaged("This isn't a Lyceum backup, or it's damaged.");
  const bytes = head[124] === 0x80 ? Number(head.readBigUInt64BE(128)) : Number.parseInt(text(124, 136), 8);
  return { name: text(0, 100), bytes };
}

/** The sum of the header's bytes, with the checksum itself as spaces. */
function checksum(head: Buffer): number {
  let sum = 0;
  for (const [index, byte] of head.entries()) sum += index >= 148 && index < 156 ? 32 : byte;
  return sum;
}

function padding(bytes: number): number {
  return (block - (bytes % block)) % block;
}
