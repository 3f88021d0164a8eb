/** The school's other nodes, as reported by the cluster. */
import { askAlso, hasMoved, originInUse } from "../../client/nodes.ts";

const nodesKey = "lyceum-nodes";

let sisters: readonly string[] = [];
let strangers: readonly string[] = [];

/** Stores the addresses of the school's nodes, as reported by the cluster. */
export function rememberNodes(addresses: readonly string[]): void {
  sessionStorage.setItem(nodesKey, addresses.join(" "));
  const origins = [...new Set(addresses.map((address) => new URL(address).origin))];
  const others = origins.filter((origin) => origin !== location.origin);
  sisters = others.filter(hasOurCookies);
  askAlso(sisters);
  strangers = others.filter((origin) => !hasOurCookies(origin));
}

/** After Back, browsers open the page from their cache even if its node is down. Then it can't ask for the others. */
export function recallNodes(): void {
  const known = sessionStorage.getItem(nodesKey);
  if (known) rememberNodes(known.split(" "));
}

/** The address of the current page on the other nodes, starting with the one in use. */
export function otherNodes(): readonly string[] {
  const used = originInUse();
  const ordered = hasMoved() ? [used, ...sisters.filter((origin) => origin !== used)] : sisters;
  return [...ordered, ...strangers];
}

function hasOurCookies(origin: string): boolean {
  const { hostname, protocol } = new URL(origin);
  return hostname === location.hostname && protocol === location.protocol;
}
