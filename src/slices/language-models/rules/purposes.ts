/** What each person allows. A hosted model needs their consent to both purposes. */
import type { Database } from "#engines/store/port.ts";
import { hasConsent, loadConsent, type Purpose, withoutConsent } from "#slices/consent/api.ts";
import { everEnrolledQuery, studentsQuery } from "#slices/courses/api.ts";
import type { Consent } from "../schema.ts";

/** Any chat model, including those that the school runs. */
export const anyModels: Purpose = {
  name: "language_models",
  mode: "opt_out",
};

/** Models outside the school, and web search. */
export const hostedModels: Purpose = {
  name: "hosted_models",
  mode: "ask_first",
};

/** Staff needn't be asked about the materials and answers that they give their course, but their refusal counts. */
const hostedModelsForTeaching: Purpose = { ...hostedModels, mode: "opt_out" };

/** Photos of a person's work, for a model outside the school. Nothing can be removed from them. */
export const hostedPhotos: Purpose = { name: "hosted_photos", mode: "opt_in" };

/** A person's consent to both purposes as one value, on the same scale as the school's rule: `none`, `school` or `any`. */
export async function consentOf(database: Database, personId: string, isTeaching = false): Promise<Consent> {
  if (!(await hasConsent(database, anyModels, personId))) return "none";
  const purpose = isTeaching ? hostedModelsForTeaching : hostedModels;
  return (await hasConsent(database, purpose, personId)) ? "any" : "school";
}

/** Whether a hosted model only lacks the answer to a question that the person hasn't been asked, and that is theirs to answer. */
export async function isUndecided(database: Database, personId: string): Promise<boolean> {
  const { isGiven, basis } = (await loadConsent(database, hostedModels, [personId])).of(personId);
  return !isGiven && basis === "default" && (await hasConsent(database, anyModels, personId));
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

/** The same among everyone who is or was in the course. Its staff only count if they have refused. */
export async function refusingIn(
  database: Database,
  courseId: string,
  isHosted: boolean,
  arePhotos = false,
): Promise<Set<string>> {
  const everyone = new Set(
    (await everEnrolledQuery(database, courseId).execute()).map((row) => row.person_id),
  );
  const students = new Set((await studentsQuery(database, courseId).execute()).map((row) => row.personId));
  const staff = [...everyone.difference(students)];
  const refusing = await refusingAmong(database, [...students], isHosted, arePhotos);
  const purposes = isHosted ? [anyModels, hostedModelsForTeaching] : [anyModels];
  for (const purpose of purposes)
    for (const id of await withoutConsent(database, purpose, staff)) refusing.add(id);
  return refusing;
}
