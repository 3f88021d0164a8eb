/** The line above every page while the app is offline, or while something hasn't been sent. */
import { Link } from "@tanstack/react-router";
import { type ReactNode, useSyncExternalStore } from "react";
import { text } from "../../ui/text.ts";
import { groupEntries, isUnsent, useOutbox } from "./outbox/outbox.ts";
import { useIsOffline } from "./use-device.ts";
import "./messages.ts";

/** `children` say where else to go if the device has a network, but the school doesn't answer. */
export function OfflineBanner({ children }: { readonly children: ReactNode }) {
  const isOffline = useIsOffline();
  const hasNetwork = useSyncExternalStore(onNetworkChange, () => navigator.onLine);
  const unsent = groupEntries(useOutbox().filter(isUnsent));
  const refused = unsent.filter(([{ problem }]) => problem !== null);
  if (!isOffline && unsent.length === 0) return null;
  return (
    <p className="connection">
      {isOffline && `${text(hasNetwork ? "offline.unreachable" : "offline.banner")} `}
      <Link to="/offline">
        {refused.length > 0
          ? text("outbox.refusedCount", { count: refused.length })
          : unsent.length > 0
            ? text("outbox.waitingCount", { count: unsent.length })
            : text("offline.seeSaved")}
      </Link>
      {isOffline && hasNetwork && children}
    </p>
  );
}

function onNetworkChange(listener: () => void): () => void {
  const stopping = new AbortController();
  for (const event of ["online", "offline"]) addEventListener(event, listener, { signal: stopping.signal });
  return () => stopping.abort();
}
