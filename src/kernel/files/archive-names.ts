/** Names in an archive: safe on every file system, and all unique. */
import { cleanFileName } from "#engines/blobs/file-name.ts";

/** Windows treats these as devices, with or without an extension. */
const reserved = /^(con|prn|aux|nul|com[1-9]|lpt[1-9])(\.|$)/i;

/** Makes a name safe for every file system: no special characters, no device names, no dot at the end. */
export function safeName(name: string): string {
  const clean = cleanFileName(name.replaceAll(/[/\\]/g, "-"))
    .replaceAll(/[<>:"|?*]/g, "-")
    .replace(/(?<![. ])[. ]+$/, "");
  if (clean === "") return "file";
  return reserved.test(clean) ? `_${clean}` : clean;
}

/** Makes the names in one folder unique, also on file systems that ignore case. Give it those of its folders too. */
export function uniqueNames(): (name: string) => string {
  const given = new Set<string>();
  /** Where to continue for each name. Starting at 1 would take quadratic time if thousands are the same. */
  const counts = new Map<string, number>();
  return (name) => {
    const safe = safeName(name);
    const ending = /\.[\p{L}\p{N}]{1,12}$/u.exec(safe)?.[0] ?? "";
    const stem = safe.slice(0, safe.length - ending.length);
    for (let count = counts.get(safe) ?? 1; ; count++) {
      const candidate = count === 1 ? safe : `${stem} (${count})${ending}`;
      const key = candidate.normalize("NFKC").toLowerCase();
      if (given.has(key)) continue;
      given.add(key);
      counts.set(safe, count + 1);
      return candidate;
    }
  };
}
