import type { Course } from "../../../client/contract.ts";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import "../messages.ts";

export function RoleBadge({ role }: { readonly role: Course["myRole"] }) {
  const label = text(`courseRole.${role ?? "none"}`);
  if (role === "instructor" || role === "teaching_assistant") return <Badge tone="accent">{label}</Badge>;
  return role === null ? <Badge tone="warm">{label}</Badge> : <Badge>{label}</Badge>;
}
