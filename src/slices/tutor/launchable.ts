/** Another LMS can link to a course's tutor. It has the id of its course. */
import { launchable } from "#contributions/launchable.ts";
import { loadAccessByCourse, takesPart } from "#slices/courses/api.ts";

export const launchableTutor = launchable({
  about: {
    kind: "tutor",
    path: ({ courseId }) => `/courses/${courseId}/tutor`,
    async seenBy({ database, actor }, ids) {
      const courses = [...(await loadAccessByCourse(database, actor, ids))];
      return new Map(
        courses.flatMap(([id, access]) => (takesPart(access) ? [[id, { title: "Ask the tutor" }]] : [])),
      );
    },
  },
  idsIn: async (_viewing, courseId) => [courseId],
  gradeEvents: [],
});
