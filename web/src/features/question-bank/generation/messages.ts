import { addMessages } from "../../../ui/text.ts";
import generation from "../en/generation.json";
import "./generation.css";

addMessages(generation);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    generation: typeof generation;
  }
}
