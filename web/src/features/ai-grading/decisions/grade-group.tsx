/** The answers that say the same as the open one. Those that are selected get its grade. */
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { text } from "../../../ui/text.ts";
import type { OpenAnswer } from "../task/task.ts";
import { AnswerPictures } from "./answer-pictures.tsx";

interface GroupProps {
  readonly group: OpenAnswer["group"];
  readonly isHandwritten: boolean;
  readonly chosen: readonly string[];
  readonly onChange: (chosen: readonly string[]) => void;
}

export function Group({ group, isHandwritten, chosen, onChange }: GroupProps) {
  const ids = group.map(({ answer }) => answer.answerId);
  return (
    <fieldset className="rubric-criterion">
      <legend className="item-title">{text("ai.group", { count: ids.length })}</legend>
      <p className="faint">{text("ai.groupHint")}</p>
      {ids.length > 1 && (
        <Checkbox
          isSelected={ids.every((id) => chosen.includes(id))}
          onChange={(isOn) => onChange(isOn ? ids : [])}
        >
          {text("ai.selectAll")}
        </Checkbox>
      )}
      {group.map(({ answer: { answerId, label }, text: words }) => (
        <div key={answerId}>
          <Checkbox
            isSelected={chosen.includes(answerId)}
            onChange={(isOn) =>
              onChange(isOn ? [...chosen, answerId] : chosen.filter((id) => id !== answerId))
            }
          >
            {label}
          </Checkbox>
          {isHandwritten ? (
            <AnswerPictures answerId={answerId} alt={words} />
          ) : (
            <blockquote className="ai-quote" dir="auto">
              {words}
            </blockquote>
          )}
        </div>
      ))}
    </fieldset>
  );
}
