/** A student's choice to allow research on their data. It's off until they switch it on. */
import { useCommand, useRead } from "../data.ts";
import { Loaded } from "../frame/loaded.tsx";
import { Checkbox } from "../ui/forms/choices.tsx";
import { ErrorNotice } from "../ui/notice.tsx";
import { useText } from "../ui/text.ts";
import { toast } from "../ui/toast.tsx";
import "./messages.ts";

export function ResearchConsentSection() {
  const text = useText();
  const consent = useRead("predictions.getResearchConsent", {});
  const { run, error } = useCommand("predictions.setResearchConsent");

  async function choose(isGiven: boolean) {
    if ((await run({ isGiven }).catch(() => null)) !== null)
      toast(text(isGiven ? "predictions.consent.given" : "predictions.consent.withdrawn"));
  }

  return (
    <section className="section" aria-labelledby="research">
      <h2 id="research">{text("predictions.consent.title")}</h2>
      <Loaded of={consent}>
        {({ isGiven }) => (
          <div className="card stack prose">
            <Checkbox isSelected={isGiven} isKept={false} onChange={(next) => void choose(next)}>
              {text("predictions.consent.label")}
            </Checkbox>
            <p className="field-hint">{text("predictions.consent.hint")}</p>
            <ErrorNotice error={error} />
          </div>
        )}
      </Loaded>
    </section>
  );
}
