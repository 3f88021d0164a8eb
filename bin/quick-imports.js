// Node looks up every import anew on the disk and in package.json, which takes half of the time to load Lyceum. Most
// imports name the same few files, so this remembers the answers.
import { registerHooks } from "node:module";
import { loadStripped } from "./stripped-sources.js";

const sources = new URL("../src/", import.meta.url).href;
const known = new Map();

registerHooks({
  resolve(specifier, context, resolve) {
    const key = keyOf(specifier, context);
    if (key === null) return resolve(specifier, context);
    if (!known.has(key)) {
      const { url, format } = resolve(specifier, context);
      known.set(key, { url, format, shortCircuit: true });
    }
    return known.get(key);
  },
});

if (process.permission !== undefined) registerHooks({ load: loadStripped });

/**
 * The same text for imports that must lead to the same file. Null if that isn't certain.
 * @param {string} specifier
 * @param {import("node:module").ResolveHookContext} context
 */
function keyOf(specifier, { parentURL, conditions }) {
  if (!parentURL?.startsWith("file:") || !conditions.includes("import")) return null;
  if (specifier.startsWith(".")) return new URL(specifier, parentURL).href;
  // All sources share one package.json and one node_modules.
  return parentURL.startsWith(sources) ? specifier : null;
}
