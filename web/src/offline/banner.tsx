/** The line above every page while the app is offline, or while something hasn't been sent. */
import { Link } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { useText } from "../ui/text.ts";
import { groupEntries, isUnsent, useOutbox } from "./outbox/outbox.ts";
import { useIsOffline } from "./use-device.ts";
import "./messages.ts";

/** Shows `children` if it has nothing to say. */
export function OfflineBanner({ children }: { readonly children: ReactNode }) {
  const text = useText();
  const isOffline = useIsOffline();
  const unsent = groupEntries(useOutbox().filter(isUnsent));
  const refused = unsent.filter(([{ problem }]) => problem !== null);
  if (!isOffline && unsent.length === 0) return children;
  return (
    <p className="connection">
      {isOffline && `${text("offline.banner")} `}
      <Link to="/offline">
        {refused.length > 0
          ? text("outbox.refusedCount", { count: refused.length })
          : unsent.length > 0
            ? text("outbox.waitingCount", { count: unsent.length })
            : text("offline.seeSaved")}
      </Link>
    </p>
  );
}
