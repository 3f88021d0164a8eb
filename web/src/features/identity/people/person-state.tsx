import type { Person } from "../../../client/contract.ts";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

/** Whether a person is invited, has joined or is deactivated. */
export function PersonState({ person }: { readonly person: Pick<Person, "active" | "hasJoined"> }) {
  if (!person.active) return <Badge tone="danger">{text("person.state.inactive")}</Badge>;
  return person.hasJoined ? (
    <Badge tone="good">{text("person.state.joined")}</Badge>
  ) : (
    <Badge tone="warm">{text("person.state.invited")}</Badge>
  );
}
