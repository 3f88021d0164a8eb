/**
 * If a node dies while it sends one of a page's first scripts, the page stays blank, and none of the app's code runs to
 * fix that. So each HTML file has a few lines of its own that load the page again.
 */
import type { Plugin } from "vite";

/** Waits longer each time, and stops after six tries in a row, in case something blocks the file for good. */
const script = `{
  const key = "lyceum-incomplete-loads";
  let isIncomplete = false;
  addEventListener("error", ({ target }) => {
    isIncomplete ||= target.matches?.("script, link[rel=stylesheet]");
  }, true);
  addEventListener("load", () => {
    const tries = Number(sessionStorage.getItem(key));
    if (!isIncomplete || tries >= 6) return sessionStorage.removeItem(key);
    sessionStorage.setItem(key, tries + 1);
    setTimeout(() => location.reload(), 250 * 2 ** tries);
  });
}`;

export function reloadIfIncomplete(): Plugin {
  return {
    name: "lyceum-reload-if-incomplete",
    transformIndexHtml: (html) => html.replace("</title>", `$&\n    <script>${script}</script>`),
  };
}
