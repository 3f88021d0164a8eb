import { z } from "zod";
import { languages } from "#shared/languages.ts";

/** One of the languages that Lyceum speaks. */
export const languageField = z.enum(languages).meta({ id: "Language" });
