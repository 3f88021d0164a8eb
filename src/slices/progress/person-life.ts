/** What progress knows about a person: their visits, and when instructors reached out to them. */
import { personLifeFor, personSectionFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { contactedIn, deleteIntervention } from "./interventions/interventions.ts";
import type { ProgressTables } from "./tables.ts";

/** Without the topic, which would label the student, and without the other recipients. */
const contacts = personSectionFor<ProgressTables>()({
  name: "contacts",
  title: "Messages from instructors, and conversations with them",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("intervention_students")
      .innerJoin("interventions", "interventions.id", "intervention_id")
      .select(["course_id", "action", "title", "body", "created_at"])
      .where("student_id", "=", personId)
      .orderBy("intervention_id")
      .limit(limit)
      .offset(offset)
      .execute();
    return { rows };
  },
});

/** A message to one student is about them, so it goes with its last recipient. */
const eraseContact = rowErasureFor<ProgressTables>()(
  async ({ tx, count }, [interventionId = ""], personId) => {
    const { numDeletedRows } = await tx
      .deleteFrom("intervention_students")
      .where("intervention_id", "=", interventionId)
      .where("student_id", "=", personId)
      .executeTakeFirstOrThrow();
    count({ rows: Number(numDeletedRows) });
    if ((await contactedIn(tx, interventionId)).length === 0) await deleteIntervention(tx, interventionId);
    return false;
  },
);

export const progressPerson = personLifeFor<ProgressTables>()({
  erase: { intervention_students: eraseContact },
  sections: [contacts],
});
