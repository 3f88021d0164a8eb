/** Turns what a mouse, pen or finger does on the paper into shapes. */
import { type PointerEvent, useRef, useState } from "react";
import type { Point, Shape } from "./annotation.ts";
import { isTextSheet, shapeFromPoints, shapeFromSelection, sheetAround } from "./shapes.ts";

export type Tool = "select" | Shape["kind"];

/** Shorter movements are clicks. */
const dragPxMin = 6;

/** Returns the shape that is being drawn, and the handlers for the element around the paper. */
export function usePointerTool(
  tool: Tool,
  onShape: (shape: Shape) => void,
  onPin: (annotationId: string) => void,
) {
  const [sketch, setSketch] = useState<Shape | null>(null);
  const stroke = useRef<{ readonly sheet: HTMLElement; readonly points: Point[] } | null>(null);

  function onPointerDown(event: PointerEvent<HTMLElement>) {
    const sheet = sheetAround(event.target);
    const target = event.target as Element;
    if (sheet === null || event.button !== 0 || !event.isPrimary) return;
    const pinned = target.closest<SVGElement>("[data-annotation]")?.dataset.annotation;
    if (pinned !== undefined) {
      event.preventDefault();
      return onPin(pinned);
    }
    if (tool === "select") return;
    // On text, the browser selects. Elsewhere, such as on a scan, dragging highlights an area.
    if (tool === "highlight" && (isTextSheet(sheet) || target.closest(".textLayer span"))) return;
    // Keeps the focus in the comment that is about to open, and images from being dragged.
    event.preventDefault();
    event.currentTarget.setPointerCapture(event.pointerId);
    stroke.current = { sheet, points: [[event.clientX, event.clientY]] };
  }

  function draggedShape(): Shape | null {
    if (stroke.current === null || tool === "select") return null;
    const { sheet, points } = stroke.current;
    const [[startX, startY] = [0, 0], [endX, endY] = [0, 0]] = [points[0], points.at(-1)];
    if (tool === "comment") return shapeFromPoints(sheet, tool, [[startX, startY]]);
    if (points.every(([x, y]) => Math.hypot(x - startX, y - startY) < dragPxMin)) return null;
    if (tool === "drawing") return shapeFromPoints(sheet, tool, points);
    return shapeFromPoints(sheet, tool, [
      [Math.min(startX, endX), Math.min(startY, endY)],
      [Math.max(startX, endX), Math.max(startY, endY)],
    ]);
  }

  function onPointerMove(event: PointerEvent) {
    if (stroke.current === null || !event.isPrimary) return;
    stroke.current.points.push([event.clientX, event.clientY]);
    setSketch(draggedShape());
  }

  function onPointerCancel() {
    stroke.current = null;
    setSketch(null);
  }

  function onPointerUp(event: PointerEvent<HTMLElement>) {
    const isSelecting = stroke.current === null && tool === "highlight";
    const shape = isSelecting ? shapeFromSelection(event.currentTarget) : draggedShape();
    onPointerCancel();
    if (shape !== null) onShape(shape);
  }

  return { sketch, handlers: { onPointerDown, onPointerMove, onPointerUp, onPointerCancel } };
}
