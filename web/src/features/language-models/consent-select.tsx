/** Which language models the school allows. */
import type { ReadOutput } from "../../client/contract.ts";
import { Select, type SelectProps } from "../../ui/forms/choices.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

type Consent = ReadOutput<"language-models.getConsent">["consent"];
const consents: readonly Consent[] = ["any", "school", "none"];

export function ConsentSelect(props: Omit<SelectProps<Consent>, "options">) {
  return (
    <Select
      {...props}
      options={consents.map((value) => ({ value, label: text(`language-models.consent.${value}`) }))}
    />
  );
}
