/** On the account page: which language models may read a person's questions. */
import type { ReadOutput } from "../contract.ts";
import { useCommand, useRead } from "../data.ts";
import { Loaded } from "../frame/loaded.tsx";
import { Select, type SelectProps } from "../ui/forms/choices.tsx";
import { ErrorNotice } from "../ui/notice.tsx";
import { locale, useText } from "../ui/text.ts";
import { toast } from "../ui/toast.tsx";
import "./messages.ts";

type Consent = ReadOutput<"models.getConsent">["consent"];
const consents: readonly Consent[] = ["any", "school", "none"];

export function ConsentSection() {
  const text = useText();
  const mine = useRead("models.getConsent", {});
  const { run, error } = useCommand("models.setConsent");

  async function choose(consent: Consent) {
    if ((await run({ consent }).catch(() => null)) !== null) toast(text("models.mine.saved"));
  }

  return (
    <section className="section" aria-labelledby="language-models">
      <h2 id="language-models">{text("models.title")}</h2>
      <Loaded of={mine}>
        {({ consent, hosts, keepsText }) => (
          <div className="card stack prose">
            <ConsentSelect
              label={text("models.mine.label")}
              value={consent}
              onChange={(next) => void choose(next)}
            />
            {hosts.length === 0 || consent !== "any" ? (
              <p>{text("models.mine.stays")}</p>
            ) : (
              <p>
                {text("models.mine.leaves", { hosts: new Intl.ListFormat(locale).format(hosts) })}{" "}
                {keepsText && text("models.mine.kept")}
              </p>
            )}
            <p className="field-hint">{text("models.mine.hint")}</p>
            <ErrorNotice error={error} />
          </div>
        )}
      </Loaded>
    </section>
  );
}

export function ConsentSelect(props: Omit<SelectProps<Consent>, "options">) {
  const text = useText();
  return (
    <Select
      {...props}
      options={consents.map((value) => ({ value, label: text(`models.consent.${value}`) }))}
    />
  );
}
