/** Opens pages whose code isn't loaded yet, after the node that served the app has gone down. */
import { findNode, hasMoved, openHereAnew } from "../client/nodes.ts";

/**
 * The code of such a page would come from the node that is down, so the page is opened on the current node instead.
 */
export function openPagesWhereTheyAre(): void {
  addEventListener("vite:preloadError", (event) => {
    void findNode().then((found) => {
      if (found && hasMoved()) openHereAnew();
    });
    if (hasMoved()) event.preventDefault();
  });
}
