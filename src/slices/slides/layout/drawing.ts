/** A page with nothing left to decide: paths, lines of text and images. PDFs and the browser only paint it. */
import { z } from "zod";
import { faces } from "#engines/documents/writing/line.ts";

const position = { x: z.number(), y: z.number() };

export const DrawnLine = z.object({
  ...position,
  text: z.string(),
  size: z.number(),
  face: z.enum(faces),
  color: z.string(),
  align: z
    .enum(["left", "center", "right"])
    .meta({ description: "Which point of the baseline is at x and y." }),
  isRtl: z.boolean(),
});
export type DrawnLine = z.output<typeof DrawnLine>;

export const DrawnPart = z.object({
  role: z.enum(["title", "text", "figure", "decoration"]),
  spoken: z.string().meta({ description: "What a screen reader says." }),
  paths: z.array(
    z.object({
      path: z.string().meta({ description: "As in SVG." }),
      color: z.string(),
      stroke: z.number().meta({ description: "The width of its line. 0 if it's filled." }),
    }),
  ),
  lines: z.array(DrawnLine),
  image: z.object({ ...position, width: z.number(), height: z.number(), imageId: z.string() }).nullable(),
});
export type DrawnPart = z.output<typeof DrawnPart>;

export const Drawing = z
  .object({
    parts: z.array(DrawnPart).meta({ description: "In reading order, which is also from back to front." }),
    isAnswer: z.boolean().meta({ description: "Whether it reveals the answer to the page before it." }),
  })
  .meta({ id: "SlideDrawing", description: "A page of 960 by 540 points." });
export type Drawing = z.output<typeof Drawing>;
