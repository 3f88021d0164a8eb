/** Changes two lines of pdf.js's parser as it's loaded, because it has no options for them. */
import { registerHooks } from "node:module";

const markedContent = `args[1] instanceof Dict ? args[1].get("MCID") : null`;
const actualText = `args[1] instanceof Dict ? stringToPDFString(String(args[1].get("ActualText") ?? "")) : ""`;
const buildPath = "self.buildPath(fn, args, stateManager.state);";
/** A plot can have millions of steps in its paths, which don't fit into a reader's memory. The text around it doesn't need them. */
const pathStepsMax = 200_000;
/** Short paths are always kept, so that a box still hides its text after a dense plot. A step takes about three numbers. */
const isKept = `(self.steps = (self.steps ?? 0) + 1) <= ${pathStepsMax} || stateManager.state.pathBuffer.length < 32`;

/**
 * Keeps `ActualText`, which pdf.js drops, and limits the paths of a page. Call this before the process opens its first PDF,
 * and only to read text. A test fails if a new version of pdf.js no longer has one of the lines.
 */
export async function loadChangedParser(): Promise<void> {
  const parser = import.meta.resolve("pdfjs-dist/legacy/build/pdf.worker.mjs");
  const hooks = registerHooks({
    load(url, context, next) {
      const loaded = next(url, context);
      if (url !== parser) return loaded;
      const { source } = loaded;
      const code = (typeof source === "string" ? source : new TextDecoder().decode(source))
        .replace(`${markedContent}];`, `${markedContent}, ${actualText}];`)
        .replace(buildPath, `if (${isKept}) ${buildPath}`);
      return { ...loaded, source: code };
    },
  });
  await import(parser);
  hooks.deregister();
}
