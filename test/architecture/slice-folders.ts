/** The slices on disk. A folder can have a clearer name than the API, whose names never change. */
import { globSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { slices } from "#app/slices.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { root } from "./imports.ts";

const registered: readonly Slice[] = slices;

/** `slice` is undefined if `src/app/slices.ts` doesn't list it. */
export const sliceFolders = globSync("src/slices/*/slice.ts", { cwd: root }).map((file) => {
  const folder = basename(dirname(file));
  const name = /name: "([\w-]+)",\s+grpcService:/.exec(readFileSync(join(root, file), "utf8"))?.[1] ?? folder;
  return { folder, name, slice: registered.find((each) => each.name === name) };
});
