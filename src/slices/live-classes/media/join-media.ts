import type { Kysely } from "kysely";
import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { notByToken } from "#kernel/declare/policy.ts";
import { changedBy } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import { seesClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { type LiveClassesTables, operation } from "../tables.ts";
import { mediaRefusals, noVideo, withMediaServer } from "./media-calls.ts";
import { mediaRights } from "./rights.ts";

/** Connect to the room of the class first. Only people who are in it, and so in its attendance, get a token. */
export const joinMedia = operation({
  name: "live-classes.joinMedia",
  summary: "Returns a token for the audio and video of a live class. It's valid for a minute.",
  kind: "command",
  audience: "none",
  priority: "high",
  input: z.strictObject({ classId: classIdField }),
  output: z.object({
    url: z.string().meta({ description: "The address of the LiveKit server." }),
    room: z.string(),
    personId: z.string(),
    name: z.string(),
    sources: z.array(z.enum(["microphone", "camera", "screen"])).meta({ description: "What you may send." }),
    token: z.string(),
  }),
  // LiveKit renews the token for as long as the connection lasts.
  policy: notByToken(seesClass),
  refusals: { ...mediaRefusals, not_in_class: "failed_precondition" },
  async prepare({ input, actor, now, read, services }) {
    const { room } = await read((db) => requireRights(db, input.classId, changedBy(actor), now));
    await withMediaServer(services, (server) => server.openRoom(room));
    return { url: services.mediaServer?.url ?? "" };
  },
  async handle({ input, actor, tx, now, facts }) {
    const personId = changedBy(actor);
    const { room, sources } = await requireRights(tx, input.classId, personId, now);
    return { url: facts.url, room, personId, name: (await personById(tx, personId))?.name ?? "", sources };
  },
  secrets: {
    token: async ({ output: { room, personId, name, sources }, services }) =>
      (await services.mediaServer?.token({ room, id: personId, name, sources })) ?? "",
  },
});

async function requireRights(db: Kysely<LiveClassesTables>, classId: string, personId: string, now: number) {
  const rights = await mediaRights(db, { classId, personIds: [personId], now });
  if (rights === null) throw noVideo();
  const sources = rights.sources.get(personId);
  if (sources === undefined) throw new Refusal("not_in_class", "You're not in this class.");
  return { room: rights.room, sources: [...sources] };
}
