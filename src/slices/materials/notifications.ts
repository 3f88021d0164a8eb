/** Who is notified about materials. */
import { on } from "#kernel/declare/event.ts";
import { notification } from "#slices/courses/api.ts";
import { isInShownModule } from "./contents/on-modules-shown.ts";
import { materialReleased } from "./events.ts";
import { materialSubject } from "./subjects.ts";

export const materialsNotifications = [
  notification({
    kind: "material_published",
    about: materialSubject,
    when: on([materialReleased], ({ courseId, materialId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
      onlyIf: (database) => isInShownModule(database, id),
    })),
    mail: "digest",
    line: (title) => `New material: ${title}`,
    because: "you're a student in the course",
  }),
];
