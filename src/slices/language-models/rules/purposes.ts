/** What each person allows. A hosted model needs their consent to both purposes. */
import type { Database } from "#engines/store/port.ts";
import { hasConsent, type Purpose, withoutConsent } from "#slices/consent/api.ts";
import { everEnrolledQuery } from "#slices/courses/api.ts";
import type { Consent } from "../schema.ts";

/** Any chat model, including those that the school runs. */
export const anyModels: Purpose = {
  name: "language_models",
  mode: "opt_out",
};

/** Models outside the school, and web search. */
export const hostedModels: Purpose = {
  name: "hosted_models",
  mode: "opt_out",
};

/** Photos of a person's work, for a model outside the school. Nothing can be removed from them. */
export const hostedPhotos: Purpose = { name: "hosted_photos", mode: "opt_in" };

/** A person's consent to both purposes as one value, on the same scale as the school's rule: `none`, `school` or `any`. */
export async function consentOf(database: Database, personId: string): Promise<Consent> {
  if (!(await hasConsent(database, anyModels, personId))) return "none";
  return (await hasConsent(database, hostedModels, personId)) ? "any" : "school";
}

/** Those of these people who don't allow such a server to get their words, or with `arePhotos`, their photos. */
export async function refusingAmong(
  database: Database,
  personIds: readonly string[],
  isHosted: boolean,
  arePhotos = false,
): Promise<Set<string>> {
  let refusing = await withoutConsent(database, anyModels, personIds);
  if (!isHosted) return refusing;
  for (const purpose of arePhotos ? [hostedModels, hostedPhotos] : [hostedModels])
    refusing = refusing.union(await withoutConsent(database, purpose, personIds));
  return refusing;
}

/** The same among everyone who is or was in the course. */
export async function refusingIn(
  database: Database,
  courseId: string,
  isHosted: boolean,
  arePhotos = false,
): Promise<Set<string>> {
  const rows = await everEnrolledQuery(database, courseId).execute();
  return refusingAmong(
    database,
    rows.map((row) => row.person_id),
    isHosted,
    arePhotos,
  );
}
