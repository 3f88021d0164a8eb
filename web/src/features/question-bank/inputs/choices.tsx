/** Radio buttons or checkboxes, each in a box that is easy to tap. */
import { useId, useRef } from "react";
import { Button } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { type ControlProps, LabelText, PartScore } from "./control.tsx";

type ChoicesProps = Omit<ControlProps, "item" | "regions"> & {
  readonly item: Pick<ControlProps["item"], "type" | "options">;
};

export function Choices(props: ChoicesProps) {
  const { item, response, answer, imageUrl, questionId } = props;
  const name = useId();
  const group = useRef<HTMLFieldSetElement>(null);
  const isMany = item.type === "multiple_choice";
  function choose(id: string, isChosen: boolean) {
    const others = isMany ? response.optionIds.filter((each) => each !== id) : [];
    answer?.({ optionIds: isChosen ? [...others, id] : others });
  }
  function clear() {
    answer?.({});
    group.current?.querySelector("input")?.focus();
  }
  return (
    <fieldset ref={group} className="bare stack-tight" aria-labelledby={questionId}>
      {answer && (
        <div className="row row-apart">
          <p className="field-hint">{text(isMany ? "input.chooseAll" : "input.chooseOne")}</p>
          {!isMany && response.optionIds.length > 0 && (
            <Button look="link" onPress={clear}>
              {text("input.clear")}
            </Button>
          )}
        </div>
      )}
      {item.options.map((option) => (
        <div key={option.id} className="answer-box">
          <label className="answer-choice" dir="auto">
            <input
              type={isMany ? "checkbox" : "radio"}
              name={name}
              checked={response.optionIds.includes(option.id)}
              aria-disabled={answer === null}
              onChange={({ target }) => choose(option.id, target.checked)}
            />
            <LabelText source={option.text} imageUrl={imageUrl} />
          </label>
          <PartScore of={props} id={option.id} />
        </div>
      ))}
    </fieldset>
  );
}
