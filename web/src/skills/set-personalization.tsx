/** On the account page: whether Lyceum adapts to what a student does. */
import { useCommand, useRead } from "../data.ts";
import { Loaded } from "../frame/loaded.tsx";
import { Checkbox } from "../ui/forms/choices.tsx";
import { ErrorNotice } from "../ui/notice.tsx";
import { useText } from "../ui/text.ts";
import { toast } from "../ui/toast.tsx";
import "./messages.ts";

export function PersonalizationSection() {
  const text = useText();
  const mine = useRead("skills.getPersonalization", {});
  const { run, error } = useCommand("skills.setPersonalization");

  async function choose(isOn: boolean) {
    if ((await run({ isOn }).catch(() => null)) !== null)
      toast(text(isOn ? "skills.personalization.turnedOn" : "skills.personalization.turnedOff"));
  }

  return (
    <section className="section" aria-labelledby="personalization">
      <h2 id="personalization">{text("skills.personalization.title")}</h2>
      <Loaded of={mine}>
        {({ isOn }) => (
          <div className="card stack prose">
            <Checkbox isSelected={isOn} isKept={false} onChange={(next) => void choose(next)}>
              {text("skills.personalization.label")}
            </Checkbox>
            <p>{text(isOn ? "skills.personalization.on" : "skills.personalization.off")}</p>
            <p className="field-hint">{text("skills.personalization.hint")}</p>
            <ErrorNotice error={error} />
          </div>
        )}
      </Loaded>
    </section>
  );
}
