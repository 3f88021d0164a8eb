/** What the pages about providers share. */
import type { ReadOutput } from "../../../client/contract.ts";
import { Badge } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";

export type Provider = ReadOutput<"sso.listProviders">["items"][number];

export interface ProviderProps {
  readonly provider: Provider;
}

export function StatusBadge({ provider: { isEnabled, issuer, testedAt, rules } }: ProviderProps) {
  if (isEnabled)
    return <Badge tone="good">{text(rules.isRequired ? "sso.status.required" : "sso.status.on")}</Badge>;
  if (issuer === null) return <Badge tone="warm">{text("sso.status.notConnected")}</Badge>;
  return testedAt === null ? (
    <Badge tone="warm">{text("sso.status.notTested")}</Badge>
  ) : (
    <Badge>{text("sso.status.off")}</Badge>
  );
}
