/** For tests that have no container engine: a runner that answers from a script, and an autograder to upload. */
import { buffer } from "node:stream/consumers";
import { ZipFile } from "yazl";
import type { Runner } from "#engines/sandbox/port.ts";

/** The same files always give the same bytes. A file with `mode` 0o120777 is a link. */
export function zipOf(files: Readonly<Record<string, string>>, mode = 0o100644): Promise<Buffer> {
  const zip = new ZipFile();
  for (const [path, text] of Object.entries(files))
    zip.addBuffer(Buffer.from(text), path, { mode, mtime: new Date(2020, 0) });
  zip.end();
  return buffer(zip.outputStream);
}

/** Malicious archives, each under a name that says what it contains. */
export async function hostileArchives(): Promise<Record<string, Buffer>> {
  // The library refuses to write such paths.
  const harmless = (await zipOf({ "xx/main.py": "print(3)" })).toString("latin1");
  const inFolder = (folder: string) => Buffer.from(harmless.replaceAll("xx/", folder), "latin1");
  return {
    "a link": await zipOf({ "main.py": "/etc/passwd" }, 0o120777),
    "a path through ..": inFolder("../"),
    "an absolute path": inFolder("/x/"),
  };
}

export const autograderZip = (script = "true") =>
  zipOf({ "setup.sh": "true", run_autograder: `#!/bin/sh\n${script}` });

/** What a fake program or autograder prints is what its submission has between <<< and >>>. */
const scriptIn = (files: Uint8Array) =>
  Buffer.from(files)
    .toString()
    .split(/<<<|>>>/)[1] ?? null;
const exited = (stdout: string) => ({ ending: "exited", status: 0, stdout, stderr: "" }) as const;

export const scriptedRunner: Runner = {
  status: async () => ({ engine: "podman", problem: "", hasGvisor: false, unenforced: [] }),
  build: async () => ({ isBuilt: true, log: "" }),
  runProgram: async ({ files, inputs }) => ({
    compilation: null,
    executions: inputs.map((input) => exited(scriptIn(files)?.replace("INPUT", input.trim()) ?? "")),
  }),
  runAutograder: async ({ files }) => ({
    build: { isBuilt: true, log: "" },
    execution: exited("Its log"),
    results: scriptIn(files),
  }),
};
