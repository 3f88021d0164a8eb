import { addMessages } from "../../../ui/text.ts";
import bank from "../en/bank.json";
import "./bank.css";

addMessages(bank);

declare module "../../../ui/text.ts" {
  interface Catalogs {
    bank: typeof bank;
  }
}
