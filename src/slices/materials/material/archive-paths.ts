/** Paths of materials in an archive: a numbered folder for each module, and unique names that work on every system. */
import { uniqueNames } from "#kernel/files/archive-names.ts";

/** The path of each item, by id. General contents are at the top level. */
export function archivePaths(
  modules: readonly { readonly id: string; readonly title: string }[],
  items: readonly { readonly id: string; readonly moduleId: string | null; readonly name: string }[],
): ReadonlyMap<string, string> {
  const digits = Math.max(2, String(modules.length).length);
  const top = { path: "", nameOf: uniqueNames() };
  const folders = new Map<string | null, typeof top>(
    modules.map(({ id, title }, at) => {
      const name = top.nameOf(`${String(at + 1).padStart(digits, "0")} ${title}`);
      return [id, { path: `${name}/`, nameOf: uniqueNames() }];
    }),
  );
  return new Map(
    items.map(({ id, moduleId, name }) => {
      const { path, nameOf } = folders.get(moduleId) ?? top;
      return [id, `${path}${nameOf(name)}`];
    }),
  );
}
