/** Deletes what someone has read with their account. The materials they created belong to the course and stay. */
import { personLifeFor } from "#kernel/declare/person-life.ts";
import type { MaterialsTables } from "../tables.ts";
import { mergeInMaterials } from "./merge-person.ts";

export const materialsPerson = personLifeFor<MaterialsTables>()({
  merge: mergeInMaterials,
  tables: {
    materials: { key: ["id"], authored: ["created_by", "updated_by", "revised_by"] },
    material_revisions: { key: ["material_id", "revision"], authored: ["made_by"] },
    material_page_texts: "nobody",
    material_documents: "nobody",
    material_page_drafts: {
      key: ["material_id", "person_id"],
      theirs: ["person_id"],
      shown: "Drafts of pages",
    },
    material_page_images: { key: ["id"], authored: ["created_by"] },
    material_captions: { key: ["id"], authored: ["created_by"] },
    material_transcripts: {
      key: ["material_id"],
      authored: ["created_by", "updated_by"],
    },
    material_prerequisites: "nobody",
    material_groups: "nobody",
    course_assignments: "nobody",
    assignments_submitted: {
      key: ["person_id", "course_id", "assignment_id"],
      theirs: ["person_id"],
      shown: { never: "included in more detail in the submissions" },
    },
    material_readings: { key: ["material_id", "person_id"], theirs: ["person_id"], shown: "Materials read" },
  },
});
