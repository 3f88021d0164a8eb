/** The link back to the school's page. */
import { Link } from "@tanstack/react-router";
import { Breadcrumbs } from "../ui/breadcrumbs.tsx";
import { text } from "../ui/text.ts";
import "./messages.ts";

export function SystemPath() {
  return (
    <Breadcrumbs>
      <Link to="/school">{text("system.school")}</Link>
    </Breadcrumbs>
  );
}
