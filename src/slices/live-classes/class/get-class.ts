import { z } from "zod";
import { lookUp } from "#base/look-up.ts";
import { teaches } from "#slices/courses/api.ts";
import { schoolNetworks } from "#slices/identity/api.ts";
import { materialSubject } from "#slices/materials/api.ts";
import { seesClass } from "../policy.ts";
import { classIdField, LiveClass } from "../schema.ts";
import { operation } from "../tables.ts";
import { shownClass } from "./classes.ts";
import { seenSlides } from "./files.ts";

const MaterialLink = z.object({ title: z.string(), path: z.string() }).meta({ id: "ClassMaterialLink" });

/** Everyone in a class watches this, so it reads nothing that changes as they come and go. */
export const getClass = operation({
  name: "live-classes.getClass",
  summary: "Returns a live class, with its slides and the materials that were made of it.",
  kind: "read",
  input: z.strictObject({ classId: classIdField }),
  output: LiveClass.extend({
    canHost: z.boolean(),
    hasVideo: z.boolean().meta({ description: "Whether it uses the built-in audio and video." }),
    hasSchoolNetworks: z
      .boolean()
      .meta({ description: "Whether checking in can be limited to the school's networks." }),
    chatRoomId: z.string().nullable().meta({ description: "Null until it's first started." }),
    slides: z.object({ fileName: z.string(), bytes: z.int(), sha256: z.string() }).nullable(),
    notes: MaterialLink.nullable().meta({ description: "Null unless you can open them." }),
    recording: MaterialLink.nullable().meta({ description: "Null unless you can open it." }),
  }),
  policy: seesClass,
  async handle({ found, actor, db, now, hasMediaServer }) {
    const { row, access, courseId } = found;
    const materialIds = [row.notes_id, row.recording_id].filter((id) => id !== null);
    const materials =
      materialIds.length === 0
        ? null
        : await materialSubject.seenBy({ database: db, actor, now }, materialIds);
    const linkTo = (id: string | null) => {
      const title = lookUp(materials, id)?.title;
      return id === null || title === undefined
        ? null
        : { title, path: materialSubject.path({ courseId, id }) };
    };
    const slides = await seenSlides(db, found);
    return {
      ...shownClass(row),
      canHost: teaches(access),
      hasVideo: hasMediaServer && row.meeting_url === "" && !row.in_room,
      hasSchoolNetworks: row.in_room === true && (await schoolNetworks(db)).length > 0,
      chatRoomId: row.chat_room_id,
      slides: slides && { fileName: slides.file_name, bytes: slides.bytes, sha256: slides.sha256 },
      notes: linkTo(row.notes_id),
      recording: linkTo(row.recording_id),
    };
  },
});
