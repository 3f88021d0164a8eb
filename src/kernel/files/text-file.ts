/** A text that is created when someone asks for it, such as a calendar. */
import { z } from "zod";

export const TextFile = z
  .object({
    fileName: z.string().meta({ description: "The file name for saving it." }),
    mediaType: z.string().meta({ description: "The media type, such as `text/calendar`." }),
    text: z.string(),
  })
  .meta({ id: "TextFile" });
export type TextFile = z.output<typeof TextFile>;
