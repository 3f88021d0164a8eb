/** A file as the strips between which it's usually cut. */
import { z } from "zod";

/** A rectangle on a page, in points from its top left. Pages count from 1. */
export const PageArea = z
  .object({ page: z.int(), left: z.number(), top: z.number(), right: z.number(), bottom: z.number() })
  .meta({ id: "PageArea", description: "A rectangle on a page, in points from its top left." });
export type PageArea = z.output<typeof PageArea>;

/**
 * A line of a PDF, a band of ink without text, or a paragraph of another file. All ink of a page is in one of its strips.
 * Only the strips of a PDF can have the optional fields. A missing one wasn't measured.
 */
export const Strip = z
  .object({
    text: z.string().meta({ description: "Without formatting. In a PDF, formulas can be misread." }),
    style: z.enum(["heading", "bold", "plain", "code"]).meta({ id: "StripStyle" }),
    indent: z.number().meta({ description: "In points, or in spaces." }),
    markdown: z.string().meta({ description: "Empty in a PDF." }),
    area: PageArea.nullable().meta({ description: "Only in a PDF." }),
    prose: z.string().optional().meta({ description: "The text with […] for all that may be misread." }),
    baseline: z.number().optional().meta({ description: "Of its text, in points from the top of the page." }),
    size: z.number().optional().meta({ description: "Of its font, in points." }),
    font: z.string().optional().meta({ description: "The name of the font that most of its words have." }),
    hue: z
      .int()
      .optional()
      .meta({ description: "Of its ink: from 1 to 6 around the color wheel, or 0 for gray." }),
    drawing: z.number().optional().meta({ description: "How much of its ink isn't text, in square points." }),
    cutsInk: z
      .boolean()
      .optional()
      .meta({ description: "Whether its top edge goes through ink, such as a table or a tall formula." }),
    isRunningHead: z.boolean().optional().meta({ description: "Page numbers and footers count too." }),
  })
  .meta({ id: "Strip" });
export type Strip = z.output<typeof Strip>;

export const PicturedPage = z
  .object({ imageId: z.string(), width: z.number(), height: z.number(), isScan: z.boolean().default(false) })
  .meta({ id: "PicturedPage", description: "The picture of a page, and its size in points." });

export const StrippedFile = z.object({
  strips: z.array(Strip),
  pages: z.array(PicturedPage),
  figures: z.array(PageArea).default([]).meta({ description: "The drawings in a PDF, with their labels." }),
});
export type StrippedFile = z.output<typeof StrippedFile>;
