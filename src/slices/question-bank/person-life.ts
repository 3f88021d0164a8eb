/** Items belong to the course, and stay when their author is erased. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { QuestionBankTables } from "./tables.ts";

export const questionBankPerson = personLifeFor<QuestionBankTables>()({
  tables: {
    items: { key: ["id"], authored: ["updated_by"] },
    item_versions: { key: ["id"], authored: ["created_by"] },
    item_images: "nobody",
    item_generations: "nobody",
    item_drafts: "nobody",
    item_imports: { key: ["id"], authored: ["made_by", "applied_by"] },
    item_import_lines: "nobody",
  },
});
