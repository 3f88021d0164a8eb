/** Leads from the account to what is on this device. */
import { Link } from "@tanstack/react-router";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function DeviceSection() {
  return (
    <section className="section" aria-labelledby="device">
      <h2 id="device">{text("offline.title")}</h2>
      <p className="soft">{text("offline.accountHint")}</p>
      <div>
        <Link to="/offline" className="button" data-look="plain">
          {text("offline.manage")}
        </Link>
      </div>
    </section>
  );
}
