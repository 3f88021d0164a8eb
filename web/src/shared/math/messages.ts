import { addMessages } from "../../ui/text.ts";
import math from "../en/math.json";

addMessages(math);

declare module "../../ui/text.ts" {
  interface Catalogs {
    math: typeof math;
  }
}
