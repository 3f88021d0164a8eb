/** A time zone in an input. */
import { z } from "zod";
import { isTimeZone } from "#base/time-zone.ts";

const timeZoneLengthMax = 64;

/** The name of a time zone. */
export const timeZoneField = z
  .string()
  .min(1)
  .max(timeZoneLengthMax)
  .refine(isTimeZone, "Enter the name of a time zone, such as Europe/Vienna or America/New_York.")
  .meta({ description: "The name of a time zone in the IANA database, such as Europe/Vienna." });
