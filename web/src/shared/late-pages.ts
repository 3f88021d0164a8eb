/** Opens pages whose code isn't loaded yet, after the node that served the app has gone down. */
import { findNode, hasMoved, openHereAnew } from "../client/nodes.ts";

let optionalLoads = 0;

/** Loads code that the page can do without. If that fails, it returns `fallback`, and the page stays as it is. */
export function loadOrElse<Part>(load: () => Promise<Part>, fallback: Part): Promise<Part> {
  optionalLoads++;
  return load()
    .catch(() => fallback)
    .finally(() => optionalLoads--);
}

/**
 * The code of such a page would come from the node that is down, so the page is opened on the current node instead.
 */
export function openPagesWhereTheyAre(): void {
  addEventListener("vite:preloadError", (event) => {
    // The event doesn't say which import has failed.
    if (optionalLoads > 0) return;
    void findNode().then((found) => {
      if (found && hasMoved()) openHereAnew();
    });
    if (hasMoved()) event.preventDefault();
  });
}
