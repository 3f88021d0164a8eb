/** The texts that people see before they sign in. They're separate to keep the sign-in page small. */
import gate from "../en/gate.json";
import { addMessages } from "../../ui/text.ts";

addMessages(gate);

declare module "../../ui/text.ts" {
  interface Catalogs {
    gate: typeof gate;
  }
}
