/** The school's color and logo. Every page loads them with the school's name, so the logo is small. */
import { z } from "zod";
import type { SchoolTable } from "../tables.ts";

/** Enough for any PNG of 96 × 96 pixels. */
const logoLengthMax = 52_000;

export const Branding = z.object({
  color: z
    .string()
    .regex(/^(#[0-9a-fA-F]{6})?$/, "Enter a color such as #17594a.")
    .meta({
      description: "Such as `#17594a`. Pages adjust its lightness for contrast. Empty for Lyceum's own.",
    }),
  logo: z
    .string()
    .max(logoLengthMax)
    .regex(/^(data:image\/png;base64,iVBORw0KGgo[A-Za-z0-9+/]+={0,2})?$/, "Use a PNG image as a data URL.")
    .meta({ description: "A PNG image of about 96 × 96 pixels, as a data URL. Empty for Lyceum's own." }),
});

export function branding(school: SchoolTable | null): z.output<typeof Branding> {
  return { color: school?.color ?? "", logo: school?.logo ?? "" };
}
