/** Makes a PDF of a presentation with the school's LibreOffice, so that its slides can be shown as they look. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { minuteMs } from "#base/time-units.ts";
import { Unavailable } from "#engines/errors.ts";
import { type DocumentReader, type SlideConverter, UnreadableFile } from "./port.ts";

const durationMsMax = 5 * minuteMs;
const pdfBytesMax = 200 * 1024 ** 2;

/** LibreOffice's settings, as a second line of defense after `selfContained`. They alone don't block every link. */
const settings = `<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting">
<prop oor:name="BlockUntrustedRefererLinks" oor:op="fuse"><value>true</value></prop>
<prop oor:name="DisableMacrosExecution" oor:op="fuse"><value>true</value></prop>
<prop oor:name="DisableActiveContent" oor:op="fuse"><value>true</value></prop>
</item></oor:items>`;

/** A PowerPoint file without anything that could make a converter read the server's disk or call its network. */
export async function selfContained(documents: DocumentReader, path: string, signal: AbortSignal) {
  const program = new URL("./metadata/slide-parts-process.ts", import.meta.url);
  const chunks: Uint8Array[] = [];
  const onChunk = async (chunk: Uint8Array) => void chunks.push(chunk);
  await documents.readWith(path, { program, args: [], onChunk }, signal);
  return Buffer.concat(chunks);
}

/** `program` is LibreOffice's `soffice`. Each file gets a new profile, and none of the server's secrets. */
export function libreOffice(program: string): SlideConverter {
  return async (presentation, signal) => {
    const folder = await mkdtemp(join(tmpdir(), "lyceum-slides-"));
    try {
      const [profile, input] = [join(folder, "profile"), join(folder, "slides.pptx")];
      await mkdir(join(profile, "user"), { recursive: true });
      await writeFile(join(profile, "user/registrymodifications.xcu"), settings);
      await writeFile(input, presentation);
      const args = [`-env:UserInstallation=${pathToFileURL(profile)}`, "--headless", "--convert-to", "pdf"];
      await run(program, [...args, "--outdir", folder, input], folder, signal);
      const output = join(folder, "slides.pdf");
      const { size } = await stat(output).catch(() => ({ size: 0 }));
      if (size > 0 && size <= pdfBytesMax) return await readFile(output);
      throw new UnreadableFile("file_too_complex", "LibreOffice couldn't convert this presentation.");
    } finally {
      await rm(folder, { recursive: true, force: true, maxRetries: 3 });
    }
  };
}

async function run(program: string, args: string[], folder: string, signal: AbortSignal): Promise<void> {
  const { PATH, SystemRoot } = process.env;
  const isGroup = process.platform !== "win32";
  const env = { PATH, SystemRoot, HOME: folder, TMPDIR: folder };
  const child = spawn(program, args, { stdio: "ignore", detached: isGroup, env });
  const stopping = AbortSignal.any([signal, AbortSignal.timeout(durationMsMax)]);
  // `soffice` only starts the real program, so its whole group must end.
  const stop = () => child.pid !== undefined && process.kill(isGroup ? -child.pid : child.pid, "SIGKILL");
  stopping.addEventListener("abort", stop);
  try {
    await once(child, "exit");
  } catch (cause) {
    throw new Unavailable("LibreOffice can't be started. Check the setting libreoffice.", { cause });
  } finally {
    stopping.removeEventListener("abort", stop);
  }
  signal.throwIfAborted();
}
