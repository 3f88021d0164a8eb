/** Who is notified about materials. */

import { notification } from "#contributions/notifications.ts";
import { on } from "#kernel/declare/event.ts";
import { materialReleased, materialTranscribed } from "./events.ts";
import { materialSubject } from "./subjects.ts";

export const materialsNotifications = [
  notification({
    kind: "material_published",
    about: materialSubject,
    when: on([materialReleased], ({ courseId, materialId: id }) => ({
      courseId,
      id,
      to: { roles: ["student"] },
    })),
    mail: "digest",
    line: (title) => `New material: ${title}`,
    because: "you're a student in the course",
  }),
  notification({
    kind: "captions_drafted",
    about: materialSubject,
    when: on([materialTranscribed], ({ courseId, materialId: id, personId, transcriptId }) => ({
      courseId,
      id,
      to: { personId },
      oncePer: transcriptId,
    })),
    mail: "digest",
    line: (title) => `Draft captions to check: ${title}`,
    because: "you added the recording or asked for its captions",
  }),
];
