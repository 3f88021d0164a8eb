/** The checkboxes for the tutor's stages, in the school's form and in a course's. */
import type { ReadOutput } from "../../../client/contract.ts";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import type { FieldName } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import "../teaching-messages.ts";
import "../teaching.css";

type Stages = ReadOutput<"tutor.getSchoolRules">["stages"];

export function StageSwitches({
  name,
  stages,
  isLocked = false,
}: {
  readonly name: FieldName;
  readonly stages: Stages;
  readonly isLocked?: boolean;
}) {
  return (
    <fieldset className="bare stack" disabled={isLocked} aria-labelledby="stages">
      <div>
        <h3 id="stages">{text("tutorRules.stages")}</h3>
        <p className="soft">{text(isLocked ? "tutorRules.stagesLocked" : "tutorRules.stagesHint")}</p>
      </div>
      <div className="tutor-stages">
        {stages.map(({ stage, enabled, byDefault }) => (
          <Choice
            key={stage}
            name={name}
            value={stage}
            isOn={enabled}
            label={text(`tutorRules.stage.${stage}`)}
            hint={text(byDefault ? "tutorRules.onByDefault" : "tutorRules.offByDefault", {
              hint: text(`tutorRules.stageHint.${stage}`),
            })}
          />
        ))}
      </div>
    </fieldset>
  );
}

/** The stages that people have switched, given the ones that are checked now. */
export function switchedStages(stages: Stages, checked: readonly string[]) {
  return stages
    .filter(({ stage, enabled }) => enabled !== checked.includes(stage))
    .map(({ stage, enabled }) => ({ stage, enabled: !enabled }));
}

interface ChoiceProps {
  readonly name: FieldName;
  readonly value?: string;
  readonly isOn: boolean;
  readonly label: string;
  readonly hint: string;
}

/** A checkbox with a line that explains it. */
export function Choice({ isOn, label, hint, ...field }: ChoiceProps) {
  return (
    <Checkbox {...field} defaultSelected={isOn}>
      {label} <span className="faint tutor-choice-hint">{hint}</span>
    </Checkbox>
  );
}
