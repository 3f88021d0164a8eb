import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { linksOfObserver } from "./links.ts";
import { seesLinks } from "./policy.ts";
import { ObserverLink, personIdField } from "./schema.ts";
import { operation } from "./tables.ts";

/** Lists the students of an observer, oldest link first. */
export const listObserved = operation({
  name: "observers.listObserved",
  summary: "Lists the students whom you or, for admins, another person observes.",
  kind: "read",
  input: z.strictObject({
    personId: personIdField
      .optional()
      .meta({ description: "The observer. Default: you. Only admins can choose someone else." }),
    ...pageFields,
  }),
  output: pageOf(ObserverLink),
  policy: seesLinks,
  underView: "closed",
  async handle({ input, actor, db }) {
    const [after] = input.cursor === undefined ? [""] : decodeCursor(input.cursor, ["text"]);
    const observerId = input.personId ?? personOf(actor).personId;
    const links = await linksOfObserver(db, observerId, { after, limit: input.limit + 1 });
    return cutPage(
      links,
      input.limit,
      ({ linkId }) => [linkId],
      (link) => link,
    );
  },
});
