/**
 * Who has personalization off. For them, nothing is chosen or ordered by what they did, and what they do trains
 * no model and shapes no one else's recommendations. No model forecasts whether they need help. Their results still
 * exist, for them and their instructors.
 */

import { oncePerSnapshot } from "#engines/store/once-per-snapshot.ts";
import type { Database } from "#engines/store/port.ts";
import { hasConsent, loadConsent, type Purpose } from "#slices/consent/api.ts";
import { stopExports } from "#slices/predictions/api.ts";

export const personalization: Purpose = {
  name: "personalization",
  mode: "opt_out",
  async onChange(step, { isGiven, previousSince }) {
    if (!isGiven) await stopExports(step, { kinds: ["research", "training"], madeSince: previousSince });
  },
};

export const isPersonalized = oncePerSnapshot((database, personId: string) =>
  hasConsent(database, personalization, personId),
);

/** Returns a test for whether someone in the school has it on. */
export async function loadPersonalized(database: Database): Promise<(personId: string) => boolean> {
  const { of } = await loadConsent(database, personalization);
  return (personId) => of(personId).isGiven;
}
