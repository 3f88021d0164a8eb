import cluster from "./en/cluster.json";
import { addMessages } from "../../ui/text.ts";

addMessages(cluster);

declare module "../../ui/text.ts" {
  interface Catalogs {
    cluster: typeof cluster;
  }
}
