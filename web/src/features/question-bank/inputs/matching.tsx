/** A dropdown for each thing to match. */
import { type ControlProps, LabelText, PartScore } from "./control.tsx";
import { OptionSelect } from "./option-select.tsx";

export function Matching(props: ControlProps) {
  const { item, imageUrl, questionId } = props;
  return (
    <fieldset className="bare stack-tight" aria-labelledby={questionId}>
      {item.prompts.map(({ id, text }) => (
        <div key={id} className="answer-box">
          <div className="answer-pair">
            <div id={`${questionId}-${id}`} dir="auto">
              <LabelText source={text} imageUrl={imageUrl} />
            </div>
            <OptionSelect
              of={props}
              partId={id}
              options={item.options}
              aria-labelledby={`${questionId}-${id}`}
            />
          </div>
          <PartScore of={props} id={id} />
        </div>
      ))}
    </fieldset>
  );
}
