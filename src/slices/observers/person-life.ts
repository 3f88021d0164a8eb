/** Deletes links with either person's account. In an export, each only learns the other's name. */
import { personLifeFor, personSectionFor } from "#kernel/declare/person-life.ts";
import { nameLinks } from "./links.ts";
import type { ObserversTables } from "./tables.ts";

const linksSection = personSectionFor<ObserversTables>()({
  name: "observer-links",
  title: "Observers and observed students",
  async page({ db, personId }, { limit, offset }) {
    const rows = await db
      .selectFrom("observer_links")
      .selectAll()
      .where((each) => each.or([each("observer_id", "=", personId), each("student_id", "=", personId)]))
      .orderBy("id")
      .limit(limit)
      .offset(offset)
      .execute();
    return {
      rows: (await nameLinks(db, rows)).map(({ observer, student, origin, madeAt }) => ({
        ...(student.personId === personId ? { observed_by: observer.name } : { observes: student.name }),
        origin,
        made_at: madeAt,
      })),
    };
  },
});

export const observersPerson = personLifeFor<ObserversTables>()({
  sections: [linksSection],
  /** If one account observes the other, the link ends, because no one can observe themselves. */
  async merge({ tx }, { from, into }) {
    await tx
      .deleteFrom("observer_links")
      .where("observer_id", "in", [from, into])
      .where("student_id", "in", [from, into])
      .execute();
    return false;
  },
});
