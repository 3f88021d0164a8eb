/** Who may see an intervention. Students can't tell one that isn't a message to them from an unknown id. */
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { teaches } from "#slices/courses/api.ts";
import { interventionRows, seesMessage, visibleInterventions } from "./interventions.ts";

export const isStaffOfIntervention = interventionRows.policy(
  "teaches the intervention's course",
  async (found, { database }) =>
    teaches(found.access) && ((await visibleInterventions(database, found))?.has(found.row.id) ?? true)
      ? allow
      : denyNotFound("intervention"),
);

export const readsMessage = interventionRows.policy(
  "got the message, or teaches its course",
  async ({ row, access }, { actor, database }) =>
    (await seesMessage(database, { actor, access }, row)) ? allow : denyNotFound("intervention"),
);
