import { Link } from "@tanstack/react-router";
import { useText } from "../ui/text.ts";
import "./messages.ts";

export function AccessLink({ kind, id }: { readonly kind: string; readonly id: string }) {
  const text = useText();
  return (
    <Link to="/access" search={{ kind, id }}>
      {text("access.link")}
    </Link>
  );
}
