/**
 * Creates a large PDF at the given path and prints its hash. This is a separate program, because the process that
 * forwards the nodes' bytes must not stand still.
 */
import { createHash } from "node:crypto";
import fs from "node:fs";
import { samplePdf } from "#engines/documents/sample-pdfs.ts";

const pages = 100;
const [path = "", bytes = "", seed = ""] = process.argv.slice(2);
const pdf = samplePdf(pages, Math.floor(Number(bytes) / pages), Number(seed));
fs.writeFileSync(path, pdf);
process.stdout.write(createHash("sha256").update(pdf).digest("hex"));
