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

export const tutorPerson = personLifeFor<TutorTables>()({
  sections: [exportedTurns],
  erase: { tutor_attachments: eraseFile },
});
