/** The program that reads a course package. The document reader runs it in a process of its own, with limits. */
import { givenFileDescriptor } from "#base/workers/process.ts";
import { serveChunks } from "#engines/documents/far-side.ts";
import { readPackage } from "./read-package.ts";

await serveChunks(() => readPackage(givenFileDescriptor));
