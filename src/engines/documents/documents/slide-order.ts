/** The order in which a person reads the shapes of a slide. Files have them in the order in which they were added. */
import type { Box } from "../visible/pdf-paths.ts";

interface Placed {
  readonly box: Box | null;
}

/** Boxes are larger than their text and often overlap a little, so only their inner part counts. */
const marginShare = 0.1;

/** Cuts the slide at its widest gap, again and again. If a shape has no position, the order stays. */
export function inSlideOrder<One extends Placed>(
  shapes: readonly One[],
  isRightToLeft: boolean,
): readonly One[] {
  if (shapes.length < 2 || shapes.some(({ box }) => box === null)) return shapes;
  const [across, down] = [widestGap(shapes, 0), widestGap(shapes, 1)];
  // Without a gap, from top to bottom.
  if (across.width <= 0 && down.width <= 0) return [...down.before, ...down.after];
  const sides = across.width > down.width ? [across.before, across.after] : [down.before, down.after];
  if (isRightToLeft && across.width > down.width) sides.reverse();
  return sides.flatMap((side) => inSlideOrder(side, isRightToLeft));
}

function widestGap<One extends Placed>(shapes: readonly One[], axis: 0 | 1) {
  const spans = shapes
    .map((shape) => {
      const [from = 0, to = 0] = [shape.box?.[axis], shape.box?.[axis + 2]];
      return {
        shape,
        from: from + marginShare * (to - from),
        to: to - marginShare * (to - from),
        edge: from,
      };
    })
    .sort((a, b) => a.edge - b.edge);
  let [width, cut, reached] = [0, 0, Number.NEGATIVE_INFINITY];
  for (const [at, { to }] of spans.entries()) {
    const gap = Math.min(...spans.slice(at).map(({ from }) => from)) - reached;
    if (at > 0 && gap > width) [width, cut] = [gap, at];
    reached = Math.max(reached, to);
  }
  const sorted = spans.map(({ shape }) => shape);
  return { width, before: sorted.slice(0, cut), after: sorted.slice(cut) };
}
