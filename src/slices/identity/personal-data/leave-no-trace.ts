/**
 * What each node does for an erasure on its own: deletes emails in its outbox, and leftovers of deleted rows in its
 * files. The row names the person for a few more minutes, so that all running nodes learn of it.
 */

import { dayMs } from "#base/time-units.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { NodeSchedule } from "#kernel/declare/node-schedule.ts";
import type { IdentityTables } from "../tables.ts";
import { wordsWithin } from "./known-as.ts";

/** By then, everything with an age limit is gone too: other people's idempotency records, events and finished jobs. */
const trimmedMs = 31 * dayMs;

export const leaveNoTrace: NodeSchedule = {
  name: "identity.leaveNoTrace",
  everyMs: 60_000,
  async run({ read, services, now }) {
    const rows = await read((database) =>
      tablesOf<IdentityTables>(database)
        .selectFrom("person_erasures")
        .select(["name", "email", "known_as", "forgotten_at as forgottenAt"])
        .where("state", "=", "done")
        .where((each) =>
          each.or([
            each("name", "is not", null),
            each(
              "forgotten_at",
              "=",
              each
                .selectFrom("person_erasures as last")
                .select((of) => of.fn.max("last.forgotten_at").as("at")),
            ),
          ]),
        )
        .execute(),
    );
    for (const { forgottenAt, ...row } of rows)
      if (forgottenAt === null) {
        // Until `known_as` is gathered, there is only a name and an email address.
        const knownAs = row.known_as;
        await services.mailer.forget(
          knownAs === null ? [row.name ?? "", row.email ?? ""] : wordsWithin(knownAs),
        );
      } else services.leaveNoTraceOf(now - forgottenAt > trimmedMs ? forgottenAt + trimmedMs : forgottenAt);
    return false;
  },
};
