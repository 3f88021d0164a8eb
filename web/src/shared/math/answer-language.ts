import { locale } from "../../ui/text.ts";

const { language, region } = new Intl.Locale(locale);

/** What new answers are read in. It has the region, because a half is 0,5 in Spain and 0.5 in Mexico. */
export const answerLanguage = region === undefined ? language : `${language}-${region}`;
