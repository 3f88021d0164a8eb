import { z } from "zod";
import { personField } from "#kernel/declare/person-field.ts";
import { hostsClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { mediaRefusals, noVideo, withMediaServer } from "./media-calls.ts";
import { mediaRights } from "./rights.ts";

/** Nothing is stored. It happens in `prepare`, so that the host hears immediately if it fails. */
export const muteStudents = operation({
  name: "live-classes.muteStudents",
  summary: "Turns off the microphone of one student in a live class, or of all. They can turn it on again.",
  kind: "command",
  priority: "high",
  input: z.strictObject({ classId: classIdField, personId: personField("the student").optional() }),
  output: z.object({}),
  policy: hostsClass,
  refusals: mediaRefusals,
  prepare: ({ input: { classId, personId }, now, read, services }) =>
    withMediaServer(services, async (server) => {
      const rightsOf = (personIds: string[]) => read((db) => mediaRights(db, { classId, personIds, now }));
      const room = (await rightsOf([]))?.room;
      if (room === undefined) throw noVideo();
      const participants = (await server.participants(room)).filter(({ id }) => id === (personId ?? id));
      const rights = await rightsOf(participants.map(({ id }) => id));
      await Promise.all(
        participants.map(({ id, microphoneTrackId: trackId }) =>
          trackId === null || rights?.attendance.get(id)?.is_host === true
            ? null
            : server.mute(room, id, trackId),
        ),
      );
    }),
  handle: async () => ({}),
});
