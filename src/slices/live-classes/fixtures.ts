/** Live classes for tests, created through the operations, and a media server that lives in memory. */
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { hourMs } from "#base/time-units.ts";
import {
  type MediaGrant,
  type MediaParticipant,
  type MediaServer,
  MediaServerFailure,
} from "#engines/media-server/port.ts";
import type { BuiltCourse } from "../courses/fixtures.ts";
import type { LiveClass } from "./schema.ts";

/** Schedules a class for the next hour. Returns its id. */
export async function buildClass(
  { test, people, course }: BuiltCourse,
  input: JsonObject = {},
): Promise<string> {
  const startsAt = test.clock.now();
  const { items } = await test.must<{ items: LiveClass[] }>(
    people.instructor.token,
    "live-classes.createClass",
    {
      courseId: course.courseId,
      title: "Tides",
      startsAt,
      endsAt: startsAt + hourMs,
      ...input,
    },
  );
  return present(items[0], "a class was created").classId;
}

/** Like LiveKit, it accepts a token again after its holder was disconnected. `npm run prove -- class` uses the real one. */
export class FakeMediaServer implements MediaServer {
  readonly url = "wss://video.test";
  isDown = false;
  readonly #rooms = new Map<string, Map<string, MediaParticipant>>();
  #sessionCount = 0;

  /** What a browser does with a token. */
  connect(token: string): void {
    const { room, id, sources }: MediaGrant = JSON.parse(token);
    const participant = { id, sources, sessionId: `s${++this.#sessionCount}`, microphoneTrackId: "track" };
    this.#rooms.set(room, this.#room(room).set(id, participant));
  }

  token = async (grant: MediaGrant) => JSON.stringify(grant);
  openRoom = async (room: string) => void this.#rooms.set(room, this.#room(room));
  closeRoom = async (room: string) => void this.#rooms.delete(room);
  rooms = async () => [...this.#rooms.keys()];
  participants = async (room: string) => [...this.#room(room).values()];
  allow: MediaServer["allow"] = async (room, id, sources) => this.#change(room, id, { sources });
  mute = async (room: string, id: string) => this.#change(room, id, { microphoneTrackId: null });
  disconnect = async (room: string, id: string) => void this.#room(room).delete(id);

  #room(room: string): Map<string, MediaParticipant> {
    if (this.isDown) throw new MediaServerFailure("It's down.");
    return this.#rooms.get(room) ?? new Map();
  }

  #change(room: string, id: string, changes: Partial<MediaParticipant>): void {
    const participant = this.#room(room).get(id);
    if (participant !== undefined) this.#room(room).set(id, { ...participant, ...changes });
  }
}
