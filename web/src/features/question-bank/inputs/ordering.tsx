/** A list to put in order. Dragging is optional: buttons do the same (WCAG 2.2, 2.5.7). */
import { useRef, useState } from "react";
import { Button, IconButton } from "../../../ui/button.tsx";
import { text } from "../../../ui/text.ts";
import { type ControlProps, LabelText, PartScore } from "./control.tsx";

export function Ordering(props: ControlProps) {
  const { item, response, answer, imageUrl, questionId } = props;
  const [news, setNews] = useState("");
  const dragged = useRef<string | null>(null);
  const options = item.options.toSorted(
    (a, b) => response.optionIds.indexOf(a.id) - response.optionIds.indexOf(b.id),
  );
  const ids = options.map(({ id }) => id);
  function move(id: string | null, to: number) {
    if (id === null || to < 0 || to >= ids.length) return;
    answer?.({ optionIds: ids.filter((each) => each !== id).toSpliced(to, 0, id) });
    setNews(text("input.moved", { number: to + 1, total: ids.length }));
  }
  return (
    <div className="stack-tight">
      {answer && <p className="field-hint">{text("input.orderHint")}</p>}
      <ol className="answer-order stack-tight" aria-labelledby={questionId}>
        {options.map(({ id, text: source }, at) => (
          <li
            key={id}
            className="answer-box"
            draggable={answer !== null}
            onDragStart={() => {
              dragged.current = id;
            }}
            onDragEnd={() => {
              dragged.current = null;
            }}
            onDragOver={(event) => event.preventDefault()}
            onDrop={(event) => {
              event.preventDefault();
              move(dragged.current, at);
            }}
          >
            <div className="answer-step">
              <span className="soft number" aria-hidden="true">
                {at + 1}.
              </span>
              <div id={`${questionId}-${id}`} className="grow" dir="auto">
                <LabelText source={source} imageUrl={imageUrl} />
              </div>
              {answer &&
                (["up", "down"] as const).map((way) => (
                  <IconButton
                    key={way}
                    icon="down"
                    data-way={way}
                    label={text(`input.${way}`)}
                    aria-describedby={`${questionId}-${id}`}
                    onPress={() => move(id, way === "up" ? at - 1 : at + 1)}
                  />
                ))}
            </div>
            <PartScore of={props} id={id} />
          </li>
        ))}
      </ol>
      {answer && (
        <div>
          <Button
            look="link"
            onPress={() => answer(response.optionIds.length === 0 ? { optionIds: ids } : {})}
          >
            {text(response.optionIds.length === 0 ? "input.keepOrder" : "input.clear")}
          </Button>
        </div>
      )}
      <p className="visually-hidden" role="status">
        {news}
      </p>
    </div>
  );
}
