/** Tells people that their private data is locked, before they run into it. */
import { Link } from "@tanstack/react-router";
import { text } from "../../ui/text.ts";
import { useMe } from "./me.ts";

export function LockedBanner() {
  if (!useMe().isLocked) return null;
  return (
    <section className="connection" aria-label={text("locked.notice")}>
      {text("locked.notice")} <Link to="/account">{text("locked.unlock")}</Link>
    </section>
  );
}
