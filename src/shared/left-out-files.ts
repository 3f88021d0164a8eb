/** What a zipped project holds besides its author's own work. Tests, graders and the search for copies all leave it out. */

/** A virtual environment can have any name, but has one of these at its top (PEP 405, conda). It's at most five folders deep. */
const environmentMark = /^((?:[^/]+\/){1,5})(pyvenv\.cfg$|conda-meta\/)/;
/** The folders of packages and caches, and what macOS adds to a ZIP. */
const madeByTools = /^(.*?\/)??((site-packages|node_modules|__pycache__|__MACOSX)\/|(\.DS_Store|\._[^/]*)$)/;

/**
 * Given all paths of an archive, returns a function that says why one of them is left out: the folder that it's in, with
 * a slash at the end, or its own path. Null if it stays.
 */
export function leftOutAmong(paths: readonly string[]): (path: string) => string | null {
  const environments = new Set(paths.flatMap((path) => environmentMark.exec(path)?.[1] ?? []));
  return (path) => {
    const folders = path.split("/", 6).slice(0, -1);
    for (const at of folders.keys()) {
      const folder = `${folders.slice(0, at + 1).join("/")}/`;
      if (environments.has(folder)) return folder;
    }
    return madeByTools.exec(path)?.[0] ?? null;
  };
}

/** Editors keep copies of source files in hidden folders. */
export const isInHiddenFolder = (path: string) => /(^|\/)\.[^/]+\//.test(path);
