import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { denyNotFound, hasRole, refusalOfDecision } from "#kernel/declare/policy.ts";
import { dropOtherIds, loadRecords, recordIdOf, saveExternalId, selectExternalIds } from "./external-ids.ts";
import { externalIdField, Kind } from "./schema.ts";
import { operation } from "./tables.ts";

/** A roster that has this external id then updates this record, instead of adding one. */
export const setExternalId = operation({
  name: "rosters.setExternalId",
  summary:
    "Sets or clears the id that a person, term, course or enrollment has in the school's information system.",
  kind: "command",
  input: z.strictObject({
    kind: Kind,
    id: personField("the person, term, course or enrollment"),
    externalId: externalIdField
      .nullable()
      .default(null)
      .meta({ description: "Unique for its kind. Leave out to clear it." }),
  }),
  output: z.object({}),
  policy: hasRole("admin"),
  refusals: { external_id_taken: "conflict" },
  async handle(context) {
    const { tx } = context;
    const { kind, id, externalId } = context.input;
    const fields = (await loadRecords(tx, kind, [id])).get(id);
    if (fields === undefined)
      throw refusalOfDecision(denyNotFound(kind === "enrollment" ? "enrollment" : kind));
    const owner =
      externalId === null
        ? undefined
        : await selectExternalIds(tx, kind).where("external_id", "=", externalId).executeTakeFirst();
    const ownerId = owner && recordIdOf(owner);
    if (ownerId !== undefined && ownerId !== id && (await loadRecords(tx, kind, [ownerId])).size > 0) {
      const message = "Another one already has this external id.";
      throw new Refusal("external_id_taken", message, {
        kind: "conflict",
        problems: [{ field: "externalId", message }],
      });
    }
    await dropOtherIds(tx, kind, id, externalId);
    if (externalId !== null && ownerId !== id)
      await saveExternalId(context, { kind, id, fields }, { externalId, synced: null });
    return {};
  },
});
