/**
 * Who may find what in the search index. Audiences only narrow the search. The
 * policy of each result decides who may see it.
 */

/** Everyone in the course. */
export function audienceOfCourse(courseId: string): string {
  return `course${plain(courseId)}`;
}

/** Instructors of the course. */
export function audienceOfStaff(courseId: string): string {
  return `staff${plain(courseId)}`;
}

/** One person, in any course. */
export function audienceOfPerson(personId: string): string {
  return `person${plain(personId)}`;
}

/** Audiences can only contain letters and digits. */
function plain(id: string): string {
  return id.toLowerCase().replace(/[^a-z0-9]/g, "");
}
