/** Java starts a class and not a file, and wants a public class in a file of its name. */
import type { NamedFile } from "#engines/sandbox/pack-files.ts";
import { codeOf } from "./find-program.ts";

const name = String.raw`[\p{L}\p{N}_$]+`;
const marks = new RegExp(
  String.raw`[{}]|\b(public\s+(?:final\s+|abstract\s+)?)?(?:class|interface|enum|record)\s+(${name})|\bvoid\s+main\s*\(`,
  "gu",
);

/** The names that a Java file declares, such as its public class and its class with `main`. Each is undefined if the file has none. */
export function javaNamesOf(file: NamedFile) {
  const code = codeOf(file);
  const around: string[] = [];
  let declared = "";
  let publicClass: string | undefined;
  let mainClass: string | undefined;
  for (const [mark, isPublic, type] of code.matchAll(marks))
    if (mark === "{") {
      around.push(declared);
      declared = "";
    } else if (mark === "}") around.pop();
    else if (type === undefined) mainClass ??= around.join("$") || undefined;
    else {
      declared = type;
      if (isPublic !== undefined && around.length === 0) publicClass ??= type;
    }
  return { packageName: /^\s*package\s+([\p{L}\p{N}_$.]+)\s*;/u.exec(code)?.[1], publicClass, mainClass };
}
