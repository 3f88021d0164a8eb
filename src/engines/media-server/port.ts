/** A server that forwards audio and video between browsers (an SFU). Lyceum only tells it who may do what. */

export type MediaSource = "microphone" | "camera" | "screen";

export interface MediaParticipant {
  /** The id from their token. */
  readonly id: string;
  /** Changes each time that they connect. */
  readonly sessionId: string;
  /** What they may send. */
  readonly sources: readonly MediaSource[];
  /** The track of their microphone, if it's on. */
  readonly microphoneTrackId: string | null;
}

/** Lets one person into one room. */
export interface MediaGrant {
  readonly room: string;
  readonly id: string;
  readonly name: string;
  readonly sources: readonly MediaSource[];
}

/** The server can't be reached, or has refused. The message is for operators. */
export class MediaServerFailure extends Error {
  override readonly name = "MediaServerFailure";
}

/** Calls throw `MediaServerFailure`. A room or participant that is already gone is no failure. */
export interface MediaServer {
  /** Where browsers connect, without credentials: `wss://video.school.example`. */
  readonly url: string;
  /** A signed token that is valid for a minute. It needs no network. */
  token(grant: MediaGrant): Promise<string>;
  /** Creates the room, unless it exists. */
  openRoom(room: string): Promise<void>;
  /** Disconnects everyone in it. */
  closeRoom(room: string): Promise<void>;
  /** The names of all open rooms. */
  rooms(): Promise<string[]>;
  participants(room: string): Promise<MediaParticipant[]>;
  /** Changes what someone may send. Tracks from other sources end. */
  allow(room: string, id: string, sources: readonly MediaSource[]): Promise<void>;
  mute(room: string, id: string, trackId: string): Promise<void>;
  disconnect(room: string, id: string): Promise<void>;
}
