/** The link back to the school's page. */
import { Link } from "@tanstack/react-router";
import { useText } from "../ui/text.ts";
import "./messages.ts";

export function SystemPath() {
  const text = useText();
  return (
    <nav aria-label={text("path")}>
      <ol className="crumbs">
        <li>
          <Link to="/school">{text("system.school")}</Link>
        </li>
      </ol>
    </nav>
  );
}
