import { Link } from "@tanstack/react-router";
import { text } from "../ui/text.ts";
import "./messages.ts";

export function AccessLink({ kind, id }: { readonly kind: string; readonly id: string }) {
  return (
    <Link to="/access" search={{ kind, id }}>
      {text("access.link")}
    </Link>
  );
}
