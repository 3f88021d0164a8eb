/** Draws the annotations of one sheet above it. The list of notes has the same for keyboards and screen readers. */
import { useLayoutEffect, useRef, useState } from "react";
import type { NumberedAnnotation, Shape } from "./annotation.ts";
import { numberPosition, shapePath } from "./shape-path.ts";
import { measureSheet, sheetAround } from "./shapes.ts";

export interface AnnotationLayerProps {
  readonly annotations: readonly NumberedAnnotation[];
  /** What the grader is drawing right now. */
  readonly sketch: Shape | null;
  readonly selectedId: string | null;
}

const radius = 10;

export function AnnotationLayer({ annotations, sketch, selectedId }: AnnotationLayerProps) {
  const layer = useRef<SVGSVGElement>(null);
  // A new object for each size, because the shapes must be placed again.
  const [resized, setResized] = useState<{ readonly sheet: HTMLElement } | null>(null);
  useLayoutEffect(() => {
    const sheet = sheetAround(layer.current);
    if (sheet === null) return;
    const observer = new ResizeObserver(() => setResized({ sheet }));
    observer.observe(sheet);
    return () => observer.disconnect();
  }, []);
  const place = resized && measureSheet(resized.sheet);
  return (
    <svg ref={layer} className="annotation-layer" aria-hidden="true">
      {place !== null &&
        annotations.map(({ annotationId, shape, number, comment }) => {
          const points = place(shape);
          const [x, y] = numberPosition(shape.kind, points, radius);
          return (
            <g key={annotationId} data-annotation={annotationId} data-selected={annotationId === selectedId}>
              <path className={`annotation-${shape.kind}`} d={shapePath(shape.kind, points)} />
              <g className="annotation-pin" transform={`translate(${x} ${y})`}>
                <title>{comment}</title>
                <circle r={radius} />
                <text>{number}</text>
              </g>
            </g>
          );
        })}
      {place !== null && sketch !== null && (
        <path className={`annotation-${sketch.kind}`} d={shapePath(sketch.kind, place(sketch))} />
      )}
    </svg>
  );
}
