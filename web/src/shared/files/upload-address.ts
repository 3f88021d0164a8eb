/** The addresses of uploads that the browser remembers. */
import { originInUse } from "../../client/nodes.ts";

/** Whether an address is at the node in use. Without an origin, it's at the one that served the page. */
export function isAtNode(url: string): boolean {
  return new URL(url, location.origin).origin === originInUse();
}
