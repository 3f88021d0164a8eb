/** An image to put a pin on: by pointer, by arrow keys, or from a list of its regions. */
import { type KeyboardEvent, type MouseEvent, useId } from "react";
import { PatientImage } from "../../../shared/files/patient-image.tsx";
import { text } from "../../../ui/text.ts";
import { Choices } from "./choices.tsx";
import type { ControlProps } from "./control.tsx";

const center = { x: 0.5, y: 0.5 };
const steps: Readonly<Record<string, typeof center>> = {
  ArrowLeft: { x: -0.01, y: 0 },
  ArrowRight: { x: 0.01, y: 0 },
  ArrowUp: { x: 0, y: -0.01 },
  ArrowDown: { x: 0, y: 0.01 },
};
const onImage = (share: number) => Math.min(1, Math.max(0, Math.round(share * 1_000) / 1_000));

export function Hotspot(props: ControlProps) {
  const { item, response, answer, regions, imageUrl, questionId } = props;
  const { point } = response;
  const hintId = useId();
  const url = item.image && imageUrl(item.image.imageId);
  const pin = (x: number, y: number) => answer?.({ point: { x: onImage(x), y: onImage(y) } });
  function click({ currentTarget, clientX, clientY, detail }: MouseEvent) {
    const box = currentTarget.getBoundingClientRect();
    // A click from Enter or Space has no position, and a `detail` of 0.
    if (detail === 0) answer?.({ point: point ?? center });
    else pin((clientX - box.left) / box.width, (clientY - box.top) / box.height);
  }
  function press(event: KeyboardEvent) {
    const step = steps[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const { x, y } = point ?? center;
    const times = event.shiftKey ? 10 : 1;
    pin(x + step.x * times, y + step.y * times);
  }
  return (
    <div className="stack-tight">
      <p id={hintId} className="field-hint" hidden={answer === null}>
        {text("input.pointHint")}
      </p>
      <button
        type="button"
        className="answer-image"
        disabled={answer === null}
        aria-describedby={`${questionId} ${hintId}`}
        onClick={click}
        onKeyDown={press}
      >
        {url ? (
          <PatientImage className="answer-picture" src={url} alt={item.image?.alt ?? ""} />
        ) : (
          item.image?.alt
        )}
        <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
          {regions.map((region) => (
            <Outline key={region.id} region={region} />
          ))}
        </svg>
        {point && (
          <span className="answer-pin" style={{ left: `${point.x * 100}%`, top: `${point.y * 100}%` }} />
        )}
      </button>
      <p className="visually-hidden" role="status">
        {point && text("input.point", { x: Math.round(point.x * 100), y: Math.round(point.y * 100) })}
      </p>
      {item.options.length > 0 && (answer !== null || response.optionIds.length > 0) && (
        <details open={response.optionIds.length > 0}>
          <summary>{text("input.regions")}</summary>
          <Choices {...props} />
        </details>
      )}
    </div>
  );
}

function Outline({ region: { shape, points } }: { readonly region: ControlProps["regions"][number] }) {
  if (shape === "polygon") return <polygon points={points.map(({ x, y }) => `${x},${y}`).join(" ")} />;
  const [a = center, b = center] = points;
  const radius = shape === "ellipse" ? 1 : 0;
  return (
    <rect
      x={Math.min(a.x, b.x)}
      y={Math.min(a.y, b.y)}
      width={Math.abs(a.x - b.x)}
      height={Math.abs(a.y - b.y)}
      rx={radius}
      ry={radius}
    />
  );
}
