/** Conversations belong to the person who asked, and are erased with them. A merge erases them too, or an admin could read them in the kept account. */

import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { tutorFiles } from "./conversations/attachments.ts";
import { exportedTurns } from "./conversations/export-turns.ts";
import type { TutorTables } from "./tables.ts";

const eraseFile = rowErasureFor<TutorTables>()(async (step, [id = ""]) => {
  const files = await tutorFiles.drop(step, { id });
  step.count({ rows: files, files });
  return false;
});

const secret = { shown: { by: exportedTurns.name }, isPrivate: true } as const;

export const tutorPerson = personLifeFor<TutorTables>()({
  sections: [exportedTurns],
  tables: {
    tutor_school_rules: { key: ["id"], authored: ["updated_by"] },
    tutor_course_rules: { key: ["course_id"], authored: ["updated_by"] },
    tutor_work_modes: "nobody",
    course_answers: { key: ["id"], authored: ["updated_by"] },
    tutor_conversations: { key: ["id"], theirs: ["person_id"], ...secret },
    tutor_turns: { key: ["id"], theirs: ["person_id"], ...secret },
    tutor_attachments: { key: ["id"], theirs: ["added_by"], ...secret, erase: eraseFile },
  },
});
