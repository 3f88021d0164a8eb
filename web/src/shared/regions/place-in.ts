import type { CSSProperties } from "react";

export type Box = Readonly<Record<"left" | "top" | "right" | "bottom", number>>;

/** Where `box` lies in a picture that shows `frame`. */
export function placeIn(frame: Box, { left, top, right, bottom }: Box): CSSProperties {
  const [width, height] = [(frame.right - frame.left) / 100, (frame.bottom - frame.top) / 100];
  return {
    left: `${(left - frame.left) / width}%`,
    top: `${(top - frame.top) / height}%`,
    width: `${(right - left) / width}%`,
    height: `${(bottom - top) / height}%`,
  };
}
