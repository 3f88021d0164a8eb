import { addMessages, locale } from "../../../ui/text.ts";
import play from "../en/play.json";

addMessages(play);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    play: typeof play;
  }
}

const numbers = new Intl.NumberFormat(locale);

/** Points with a separator for thousands. */
export const pointsText = (points: number): string => numbers.format(points);
