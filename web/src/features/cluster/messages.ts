import { addMessages } from "../../ui/text.ts";
import cluster from "./en/cluster.json";

addMessages(cluster);

declare module "../../ui/text.ts" {
  interface Catalogs {
    cluster: typeof cluster;
  }
}
