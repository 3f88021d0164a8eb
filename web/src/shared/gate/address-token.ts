/**
 * One-time tokens come after the `#` of a link, because browsers don't send that part to the server. The token is read
 * again if someone pastes another link into the open page.
 */
import { useSyncExternalStore } from "react";

/** Empty if there is no token. */
export function useAddressToken(): string {
  return useSyncExternalStore(subscribe, () => location.hash.slice(1));
}

function subscribe(listener: () => void): () => void {
  window.addEventListener("hashchange", listener);
  return () => window.removeEventListener("hashchange", listener);
}
