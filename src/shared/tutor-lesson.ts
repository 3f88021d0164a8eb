/** What the server and the page must agree on about a strong model's answer. */

/** The lookups that read the student's own records. */
export const personalLookups = ["my_progress", "my_work", "my_dates", "my_last_answer"] as const;
export type PersonalLookup = (typeof personalLookups)[number];

/** The tools that a strong model can call. Each call is a stage with the same name. `ask_consent` stands in for a personal one. */
export const lookupNames = [
  "search",
  "read_pages",
  "look_at_page",
  "find_problems",
  "check_work",
  "calculate",
  "web_search",
  "ask_consent",
  ...personalLookups,
] as const;
export type LookupName = (typeof lookupNames)[number];

/** Whether a stage has read the student's own records, or asked to. */
export function isPersonal({ name }: { readonly name: string }): boolean {
  return name === "ask_consent" || personalLookups.some((each) => each === name);
}

/** Some providers refuse a request with a picture above 5 MB in base64. */
export const hostedPhotoBytesMax = 3_750_000;
