/** Peer review as a kind of activity. It follows its assignment, and students have their own due dates. */

import { tablesOf } from "#engines/store/port.ts";
import {
  activitiesIn,
  activityKind,
  ownStandings,
  recordAllFacts,
  saveChanges,
  setActivity,
} from "#slices/activities/api.ts";
import { checkAt } from "../allocation/checks.ts";
import { reviewFacts } from "../review/facts.ts";
import { roundSubject } from "../rounds/rounds.ts";

export const reviewKind = activityKind({
  about: roundSubject,
  dates: [],
  part: "reviews",
  facts: reviewFacts,
  isDue: () => true,

  /** Unpublishing turns it off, which also takes it out of the gradebook. */
  async update(command, round, changes) {
    const { published, points_max_hundredths } = await saveChanges(command, round, changes);
    await setActivity(command.tx, round.id, { graded: published && points_max_hundredths > 0 });
    await recordAllFacts(command.tx, round.id);
    await checkAt(tablesOf(command.tx), round, command.now);
  },

  announce: ({ tx, now }, round) => checkAt(tablesOf(tx), round, now),

  async openTo(asking, courseId) {
    const rounds = await activitiesIn(asking.database, [courseId], roundSubject.kind);
    const standingIn = await ownStandings(asking, rounds);
    return rounds.flatMap((round) => {
      const { state, dueAt } = standingIn(round);
      return state === "to_do" ? { id: round.id, endsAt: dueAt } : [];
    });
  },
});
