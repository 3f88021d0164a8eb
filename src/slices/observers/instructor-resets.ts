/** What observing means for an instructor's password link. */
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { addedAccess, resetObjection } from "#slices/identity/api.ts";
import { requiredObservers } from "./end-link.ts";
import { endLinkOf } from "./links.ts";
import type { ObserversTables } from "./tables.ts";

/** An observer's account shows another student's grades, so no instructor may reset its password. */
export const observesSomeone = resetObjection(async (database, { personId }) => {
  const links = tablesOf<ObserversTables>(database).selectFrom("observer_links").select("id");
  return (await links.where("observer_id", "=", personId).limit(1).executeTakeFirst()) !== undefined;
});

/** Ends the account's pairing codes, and the observers who came with one. Guardians stay, because an admin named them. */
export const invitedObservers = addedAccess(async (step, personId) => {
  const tx = tablesOf<ObserversTables>(step.tx);
  await tx.deleteFrom("pairing_codes").where("student_id", "=", personId).execute();
  const required = await gather(requiredObservers.of(step.slices), (ask) => ask(tx, personId));
  const links = await tx
    .selectFrom("observer_links")
    .selectAll()
    .where("student_id", "=", personId)
    .where("origin", "=", "pairing_code")
    .execute();
  for (const link of links)
    if (!required.includes(link.observer_id)) await endLinkOf({ ...step, tx }, link, personId);
});
