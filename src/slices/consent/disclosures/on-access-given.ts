/** Logs disclosures for the slices that this one depends on. They can't call this slice, so it follows their events. */
import { erasedPersonId } from "#kernel/declare/person-life.ts";
import type { ClusterSubscriber } from "#kernel/declare/subscriber.ts";
import { personById, personExported } from "#slices/identity/api.ts";
import { observerLinked, observerUnlinked } from "#slices/observers/api.ts";
import { type Disclosure, logDisclosure } from "./log.ts";

export const onAccessGiven: ClusterSubscriber = {
  where: "once",
  name: "consent.onAccessGiven",
  events: [observerLinked, observerUnlinked, personExported],
  async take({ database, event }) {
    async function log(recipientId: string, disclosure: Disclosure): Promise<void> {
      // The recipient may have been erased or merged since.
      const recipient = await personById(database, recipientId);
      const knownId = recipient === null ? erasedPersonId : (recipient.mergedIntoId ?? recipient.id);
      await logDisclosure({ tx: database, now: event.at }, { ...disclosure, recipientId: knownId });
    }
    if (personExported.matches(event)) {
      await log(event.data.adminId, { kind: "data_export", personIds: [event.data.personId] });
    } else if (observerLinked.matches(event) || observerUnlinked.matches(event)) {
      // One row for the whole time of the link, instead of one for each page that the observer opens.
      const { observerId, studentId, linkId } = event.data;
      await log(observerId, { kind: "observer", personIds: [studentId], key: linkId });
    }
  },
};
