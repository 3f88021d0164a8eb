/**
 * Kubernetes can't make an image of a container. So what `setup.sh` has changed is kept in a file, and unpacked into each
 * container. The file has a line with the base image, a line with the deleted paths, and a tar archive. We never unpack it here.
 */
import { hash, randomUUID } from "node:crypto";
import { mkdir, open, readdir, rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { Unavailable } from "../../errors.ts";

export const layerMebibytesMax = 4_096;
const folderBytesMax = 3 * layerMebibytesMax * 1024 ** 2;

const notes = "/.lyceum";
const mounted = ["/dev", "/proc", "/sys", "/etc/hosts", "/etc/hostname", "/etc/resolv.conf", notes];
const find = `find / -xdev \\( ${mounted.map((path) => `-path ${path}`).join(" -o ")} \\) -prune -o`;

export const layerScripts = {
  begin: `mkdir ${notes} && ${find} -print0 | sort -z > ${notes}/before`,
  // Finds changed files by their ctime (`-cnewer`), because installed packages bring their own, older modification times.
  save: `${find} -print0 | sort -z | comm -z -23 ${notes}/before - | base64 -w0 && echo &&
    ${find} -cnewer ${notes}/before -print0 | tar -cS --numeric-owner --no-recursion --null -T -`,
  restore: `read -r deleted && echo "$deleted" | base64 -d | xargs -0 rm -rf && tar -xpC / --numeric-owner`,
};

export interface Layer extends AsyncDisposable {
  readonly base: string;
  readonly mebibytes: number;
  /** The input of `layerScripts.restore`. */
  read(): AsyncIterable<Uint8Array>;
}

/** The layers that are stored in `folder`. The least recently used ones are deleted to make room, and built again when they're needed. */
export function layersIn(folder: string) {
  const pathOf = (image: string) => join(folder, hash("sha256", image));
  const statOf = (path: string) => stat(path).catch(() => null);

  async function makeRoom(): Promise<void> {
    const paths = (await readdir(folder)).map((name) => join(folder, name));
    const files = await Promise.all(
      paths.map(async (path) => ({ path, size: 0, mtimeMs: 0, ...(await statOf(path)) })),
    );
    let bytes = 0;
    for (const { path, size } of files.sort((a, b) => b.mtimeMs - a.mtimeMs)) {
      bytes += size;
      if (bytes > folderBytesMax) await rm(path, { force: true });
    }
  }

  return {
    has: async (image: string) => (await statOf(pathOf(image))) !== null,

    async open(image: string): Promise<Layer | null> {
      const file = await open(pathOf(image)).catch(() => null);
      if (file === null) return null;
      await using unlessReturned = new AsyncDisposableStack();
      unlessReturned.use(file);
      await file.utimes(new Date(), new Date());
      const { buffer } = await file.read({ position: 0 });
      const end = buffer.indexOf(10);
      const { size } = await file.stat();
      unlessReturned.move();
      return {
        base: Buffer.from(buffer).toString("utf8", 0, end),
        mebibytes: Math.ceil(size / 1024 ** 2),
        read: () => file.createReadStream({ start: end + 1 }),
        [Symbol.asyncDispose]: () => file.close(),
      };
    },

    /** `produce` writes the output of `layerScripts.save`. */
    async save(
      image: string,
      base: string,
      produce: (write: (chunk: Buffer) => Promise<void>) => Promise<void>,
    ) {
      await mkdir(folder, { recursive: true, mode: 0o700 });
      const part = join(folder, randomUUID());
      try {
        await using file = await open(part, "wx");
        await file.appendFile(`${base}\n`);
        let bytes = 0;
        await produce((chunk) => {
          bytes += chunk.length;
          if (bytes > layerMebibytesMax * 1024 ** 2)
            throw new Unavailable("setup.sh has installed more than 4 GB.");
          return file.appendFile(chunk);
        });
        await file.sync();
        await rename(part, pathOf(image));
      } finally {
        await rm(part, { force: true });
      }
      await makeRoom();
    },
  };
}
