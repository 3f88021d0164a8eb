/** Warns people who need to set up two-step sign-in soon. */
import { Link } from "@tanstack/react-router";
import { DateTime } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { useMe } from "./me.ts";

export function SecondStepBanner() {
  const { secondStepDue, session } = useMe();
  if (secondStepDue === null || session === null) return null;
  return (
    <section className="connection" aria-label={text("secondStepDue.title")}>
      {text(`secondStepDue.${secondStepDue}`)} <DateTime at={session.expiresAt} />.{" "}
      <Link to="/account">{text(`secondStepDue.${secondStepDue}.go`)}</Link>
    </section>
  );
}
