/** LiveKit as the media server, through its own SDK. That only loads when it's first needed. */
import type { ParticipantInfo, RoomServiceClient, TrackSource } from "livekit-server-sdk";
import { type MediaParticipant, type MediaServer, MediaServerFailure, type MediaSource } from "./port.ts";

type Sdk = typeof import("livekit-server-sdk");

/** Only needed to connect. LiveKit renews the tokens of people who are in a room. */
const tokenLifetimeSeconds = 60;
const timeoutSeconds = 5;

/** Whether `text` is a ws or wss address with an API key and its secret. */
export function isLiveKitUrl(text: string): boolean {
  return (
    /^wss?:\/\/[^:@/]+:[^@/]+@[^/?#]+\/?$/.test(text) && URL.canParse(text) && !/%(?![0-9a-f]{2})/i.test(text)
  );
}

/** `address` is `wss://KEY:SECRET@host`. Nothing connects until there is something to ask. */
export function createLiveKit(address: string): MediaServer {
  const { origin: url, username, password } = new URL(address);
  const key = decodeURIComponent(username);
  const secret = decodeURIComponent(password);

  /** Returns null if LiveKit doesn't know the room or participant. */
  async function ask<Answer>(
    request: (client: RoomServiceClient, sdk: Sdk) => Promise<Answer>,
  ): Promise<Answer | null> {
    const sdk = await import("livekit-server-sdk");
    const options = { requestTimeout: timeoutSeconds, failover: false };
    try {
      return await request(new sdk.RoomServiceClient(url.replace(/^ws/, "http"), key, secret, options), sdk);
    } catch (error) {
      if (error instanceof sdk.ServerError && error.code === "not_found") return null;
      const reason = error instanceof Error ? error.message : String(error);
      throw new MediaServerFailure(`The call to LiveKit at ${url} failed: ${reason}`, { cause: error });
    }
  }

  return {
    url,
    async token({ room, id, name, sources }) {
      const sdk = await import("livekit-server-sdk");
      const token = new sdk.AccessToken(key, secret, { identity: id, name, ttl: tokenLifetimeSeconds });
      token.addGrant({ room, roomJoin: true, ...permissionFor(sdk, sources) });
      return token.toJwt();
    },
    async openRoom(name) {
      await ask((client) => client.createRoom({ name }));
    },
    async closeRoom(room) {
      await ask((client) => client.deleteRoom(room));
    },
    async rooms() {
      const rooms = await ask((client) => client.listRooms());
      return (rooms ?? []).map(({ name }) => name);
    },
    async participants(room) {
      const participants = await ask(async (client, sdk) =>
        (await client.listParticipants(room)).map((info) => participantFrom(sdk, info)),
      );
      return participants ?? [];
    },
    async allow(room, id, sources) {
      await ask((client, sdk) =>
        client.updateParticipant(room, id, { permission: permissionFor(sdk, sources) }),
      );
    },
    async mute(room, id, trackId) {
      await ask((client) => client.mutePublishedTrack(room, id, trackId, true));
    },
    async disconnect(room, id) {
      await ask((client) => client.removeParticipant(room, id));
    },
  };
}

function trackSources({ TrackSource }: Sdk): Record<MediaSource, TrackSource[]> {
  return {
    microphone: [TrackSource.MICROPHONE],
    camera: [TrackSource.CAMERA],
    screen: [TrackSource.SCREEN_SHARE, TrackSource.SCREEN_SHARE_AUDIO],
  };
}

function permissionFor(sdk: Sdk, sources: readonly MediaSource[]) {
  return {
    canSubscribe: true,
    // To LiveKit, an empty list of sources means all of them.
    canPublish: sources.length > 0,
    canPublishSources: sources.flatMap((source) => trackSources(sdk)[source]),
    // Messages between browsers would bypass the chat and its moderation.
    canPublishData: false,
  };
}

function participantFrom(sdk: Sdk, { identity, sid, permission, tracks }: ParticipantInfo): MediaParticipant {
  const allowed = permission?.canPublish ? permission.canPublishSources : [];
  const sources = (["microphone", "camera", "screen"] as const).filter((source) =>
    trackSources(sdk)[source].some((each) => allowed.includes(each)),
  );
  const microphone = tracks.find(({ source, muted }) => source === sdk.TrackSource.MICROPHONE && !muted);
  return { id: identity, sessionId: sid, sources, microphoneTrackId: microphone?.sid ?? null };
}
