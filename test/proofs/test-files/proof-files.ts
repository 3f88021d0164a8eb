/** Finds the proofs without loading them, because each loads much of Lyceum. */
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

const folder = join(import.meta.dirname, "..");

/** A proof that exports `hasSample = false` is too slow or needs too much for CI. `--sample` only runs it if it's named. */
export const proofFiles = globSync(["*.ts", "reads/*.ts", "servers/*.ts"], { cwd: folder })
  .sort()
  .flatMap((file) => {
    const code = readFileSync(join(folder, file), "utf8");
    if (!/^export (async function|function|const) prove\b/m.test(code)) return [];
    return { file, name: basename(file, ".ts"), hasSample: !code.includes("export const hasSample = false") };
  });
