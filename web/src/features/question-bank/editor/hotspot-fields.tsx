/** A hotspot's image, and drawing its regions by mouse, touch or keyboard. */

import { type KeyboardEvent, type PointerEvent, useContext, useId, useState } from "react";
import { listedRegions } from "../../../../../src/shared/questions/regions.ts";
import { ImageDialog } from "../../../shared/editor/image-dialog.tsx";
import { writeImage } from "../../../shared/editor/markdown/write-image.ts";
import { Button } from "../../../ui/button.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";
import type { ItemContent } from "../item-types.ts";
import { placed, RegionPicture } from "../region-picture.tsx";
import type { Region } from "./blanks.ts";
import { useItemImages } from "./item-images.ts";
import { FeedbackRows } from "./rows.tsx";
import { EditorContext, entries, field, type Slot } from "./slot.ts";
import { Line, ProblemOf } from "./slot-fields.tsx";
import "../bank/messages.ts";

type Point = Region["points"][number];

export function HotspotFields({ slot }: { readonly slot: Slot<ItemContent> }) {
  const store = useItemImages();
  const [isChoosing, setChoosing] = useState(false);
  const [image, regions] = [field(slot, "image"), field(slot, "regions")];
  return (
    <>
      <div>
        <Button icon="upload" onPress={() => setChoosing(true)}>
          {text(image.value === "" ? "bank.addImage" : "bank.replaceImage")}
        </Button>
      </div>
      <ProblemOf path={image.path} />
      {isChoosing && (
        <ImageDialog
          store={store}
          onSave={({ address, alt }) => image.set(writeImage(address, alt))}
          onClose={() => setChoosing(false)}
        />
      )}
      {image.value !== "" && (
        <>
          <Drawing image={image.value} regions={regions} />
          <FeedbackRows
            slot={regions}
            credits={regions.value.every(({ credit }) => credit === 0 || credit === 1) ? "usual" : "custom"}
            nameOf={(number) => text("bank.area", { number })}
          >
            {(row, name) => (
              <>
                <Line label={name} placeholder={text("bank.areaLabel")} slot={field(row, "label")} />
                <Checkbox
                  isSelected={row.value.credit === 1}
                  onChange={(is) => field(row, "credit").set(Number(is))}
                >
                  {text("bank.correct")}
                </Checkbox>
              </>
            )}
          </FeedbackRows>
          {listedRegions(regions.value).length === 0 && <Notice>{text("bank.areasHint")}</Notice>}
        </>
      )}
    </>
  );
}

const within = (share: number) => Math.round(Math.min(Math.max(share, 0), 1) * 1_000) / 1_000;
const isNear = (one: Point, other: Point) => Math.hypot(one.x - other.x, one.y - other.y) < 0.015;

function pointAt({ currentTarget, clientX, clientY }: PointerEvent): Point {
  const box = (currentTarget.parentElement ?? currentTarget).getBoundingClientRect();
  return { x: within((clientX - box.left) / box.width), y: within((clientY - box.top) / box.height) };
}

function moveByKey(event: KeyboardEvent, { x, y }: Point, move: (point: Point) => void): void {
  if (!event.key.startsWith("Arrow")) return;
  event.preventDefault();
  const step = (key: string) => Number(event.key === key) * (event.shiftKey ? 0.1 : 0.01);
  move({
    x: within(x + step("ArrowRight") - step("ArrowLeft")),
    y: within(y + step("ArrowDown") - step("ArrowUp")),
  });
}

const capture = (event: PointerEvent) => event.currentTarget.setPointerCapture(event.pointerId);

function Drawing({ image, regions }: { readonly image: string; readonly regions: Slot<Region[]> }) {
  const { images } = useContext(EditorContext);
  const hintId = useId();
  const [shape, setShape] = useState<Region["shape"]>("rectangle");
  const [corners, setCorners] = useState<Point[]>([]);
  const [cursor, setCursor] = useState<Point>({ x: 0.5, y: 0.5 });
  const credit = Number(regions.value.length === 0);
  const where = ({ x, y }: Point) => text("bank.where", { x: Math.round(x * 100), y: Math.round(y * 100) });

  function finish(points: Point[]) {
    regions.set([
      ...regions.value,
      { id: crypto.randomUUID(), shape, points, label: "", credit, feedback: "" },
    ]);
    setCorners([]);
  }

  function place(point: Point) {
    if (corners.some((corner) => isNear(corner, point))) {
      if (corners.length >= 3) finish(corners);
    } else if (shape !== "polygon" && corners.length === 1) finish([...corners, point]);
    else setCorners([...corners, point]);
  }

  const unfinished =
    corners.length === 0 ? [] : [{ id: "unfinished", shape, credit, points: [...corners, cursor] }];
  return (
    <div className="stack-tight">
      <Segments
        label={text("bank.shape")}
        value={shape}
        onChange={(next) => {
          setShape(next);
          setCorners([]);
        }}
        options={(["rectangle", "ellipse", "polygon"] as const).map((value) => ({
          value,
          label: text(`bank.shape.${value}`),
        }))}
      />
      <RegionPicture image={image} images={images} regions={[...regions.value, ...unfinished]}>
        <button
          type="button"
          className="bank-surface"
          aria-label={text("bank.draw")}
          aria-describedby={hintId}
          onPointerDown={(event) => {
            if (event.button !== 0) return;
            capture(event);
            setCursor(pointAt(event));
            place(pointAt(event));
          }}
          onPointerMove={(event) => corners.length > 0 && setCursor(pointAt(event))}
          onPointerUp={(event) => shape !== "polygon" && corners.length === 1 && place(pointAt(event))}
          // A click from Enter or Space has a click count (`detail`) of 0.
          onClick={({ detail }) => detail === 0 && place(cursor)}
          onKeyDown={(event) =>
            event.key === "Escape" ? setCorners([]) : moveByKey(event, cursor, setCursor)
          }
        >
          <span style={placed(cursor)} />
        </button>
        {corners.length === 0 &&
          entries(regions).flatMap((region, at) =>
            entries(field(region, "points")).map(({ value, set, path }) => (
              <button
                key={path}
                type="button"
                className="bank-corner"
                style={placed(value)}
                aria-label={text("bank.corner", { number: at + 1, where: where(value) })}
                onPointerDown={capture}
                onPointerMove={(event) =>
                  event.currentTarget.hasPointerCapture(event.pointerId) && set(pointAt(event))
                }
                onKeyDown={(event) => moveByKey(event, value, set)}
              />
            )),
          )}
      </RegionPicture>
      <p className="visually-hidden" role="status">
        {where(cursor)}
      </p>
      <p id={hintId} className="field-hint">
        {text(shape === "polygon" ? "bank.drawPolygon" : "bank.drawBox")} {text("bank.drawKeys")}
      </p>
    </div>
  );
}
