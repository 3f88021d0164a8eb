/** What other slices may use from observers. Everything else in this folder is private. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Step } from "#kernel/declare/step.ts";
import { linksOfObserver, makeLink } from "./links.ts";
import type { ObserverLink } from "./schema.ts";
import type { ObserversTables } from "./tables.ts";

export { requiredObservers } from "./end-link.ts";
export { observerLinked, observerUnlinked } from "./events.ts";
export { linkRefusals } from "./links.ts";
export { observesStudent, observesStudentInCourse } from "./policy.ts";

/** The links of an observer after the given one, oldest first. For lists with pages. */
export function linksAfter(
  database: Database,
  observerId: string,
  page: { readonly after: string; readonly limit: number },
): Promise<readonly ObserverLink[]> {
  return linksOfObserver(tablesOf<ObserversTables>(database), observerId, page);
}

/** Who observes a student, oldest link first. */
export async function observerIdsOf(database: Database, studentId: string): Promise<string[]> {
  const rows = await tablesOf<ObserversTables>(database)
    .selectFrom("observer_links")
    .select("observer_id")
    .where("student_id", "=", studentId)
    .orderBy("id")
    .execute();
  return rows.map((row) => row.observer_id);
}

/** Links two people for the admin `by`, unless they already are. The command must email both, and declare `linkRefusals`. */
export async function linkByAdmin(
  step: Omit<Step<never>, "tx"> & { readonly tx: Database },
  link: { readonly observerId: string; readonly studentId: string; readonly by: string },
): Promise<void> {
  await makeLink(
    { ...step, tx: tablesOf<ObserversTables>(step.tx) },
    { ...link, origin: "admin", isMailedByCaller: true },
  );
}
