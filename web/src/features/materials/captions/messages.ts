import { addMessages } from "../../../ui/text.ts";
import transcripts from "../en/transcripts.json";

addMessages(transcripts);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    transcripts: typeof transcripts;
  }
}
