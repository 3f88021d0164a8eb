/**
 * Writes `generated/` from `proto/lyceum/peer`: `node src/engines/peer/generate.ts`, part of `npm run write`. With
 * `--check` it writes nothing and fails if the file is outdated.
 */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";

const root = join(import.meta.dirname, "../../..");
/** These are scripts for Node. Windows can't start the commands that npm creates for them. */
const buf = join(root, "node_modules/@bufbuild/buf/bin/buf");
const biome = join(root, "node_modules/@biomejs/biome/bin/biome");

/** The generated code in our format, with the path of each file. */
function generatedFiles(): { file: string; text: string }[] {
  const folder = mkdtempSync(join(tmpdir(), "lyceum-peer-proto-"));
  try {
    const template = join(root, "proto/lyceum/peer/buf.gen.yaml");
    execFileSync(
      process.execPath,
      [
        buf,
        "generate",
        join(root, "proto"),
        "--template",
        template,
        "--path",
        join(root, "proto/lyceum/peer"),
        "-o",
        folder,
      ],
      { cwd: root },
    );
    return ["raft", "tutor"].map((name) => {
      const file = join(import.meta.dirname, `generated/${name}.ts`);
      const text = execFileSync(process.execPath, [biome, "check", "--write", `--stdin-file-path=${file}`], {
        cwd: root,
        input: readFileSync(join(folder, `lyceum/peer/v1/${name}_pb.ts`)),
        encoding: "utf8",
      });
      return { file, text };
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

if (import.meta.main)
  for (const { file, text } of generatedFiles()) {
    if (!process.argv.includes("--check")) {
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, text);
    } else if (readFileSync(file, "utf8") !== text) {
      process.stderr.write(`${file} is stale; run npm run write\n`);
      process.exitCode = 1;
    }
  }
