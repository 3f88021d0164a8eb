/** The connection to LiveKit. It imports that library, so load this file when needed. */
import { DisconnectReason, type Participant, Room, RoomEvent, Track } from "livekit-client";
import { CallError, command } from "../../../client/client.ts";
import type { DeviceChoice, DeviceKind } from "./devices.ts";
import type { CallState, Source, Tile } from "./use-call.ts";

const retryMsMax = 15_000;
/** The numbers of `TrackSource` in LiveKit's protocol. */
const sourceNumbers = { camera: 1, microphone: 2, screen: 3 } as const;
const changes = [
  RoomEvent.ConnectionStateChanged,
  RoomEvent.ParticipantConnected,
  RoomEvent.ParticipantDisconnected,
  RoomEvent.ParticipantPermissionsChanged,
  RoomEvent.TrackSubscribed,
  RoomEvent.TrackUnsubscribed,
  RoomEvent.TrackUnpublished,
  RoomEvent.TrackMuted,
  RoomEvent.TrackUnmuted,
  RoomEvent.LocalTrackPublished,
  RoomEvent.LocalTrackUnpublished,
  RoomEvent.ActiveSpeakersChanged,
  RoomEvent.AudioPlaybackStatusChanged,
];

interface CallOptions {
  readonly classId: string;
  readonly devices: Readonly<Record<DeviceKind, DeviceChoice>>;
  onChange(state: CallState): void;
  onDeviceFailed(source: Source, error: unknown): void;
}

/** Stays connected until `close`. Each attempt asks for a new token, because the class may have moved to another room. */
export class Call {
  readonly #options: CallOptions;
  readonly #room: Room;
  /** What to turn on after connecting. */
  #wanted: Record<DeviceKind, boolean>;
  #problem: CallState["problem"] = null;
  #failures = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isClosed = false;

  constructor(options: CallOptions) {
    const { camera, microphone } = options.devices;
    const preferred = ({ deviceId }: DeviceChoice) => (deviceId === "" ? {} : { deviceId });
    this.#options = options;
    this.#wanted = { camera: camera.isOn, microphone: microphone.isOn };
    // Both options keep video that no one looks at off the network.
    this.#room = new Room({
      adaptiveStream: true,
      dynacast: true,
      videoCaptureDefaults: preferred(camera),
      audioCaptureDefaults: preferred(microphone),
    });
    // Some events come just before the change that they announce.
    for (const event of changes) this.#room.on(event, () => queueMicrotask(() => this.#tell()));
    this.#room.on(RoomEvent.TrackMuted, ({ source }, { isLocal }) => {
      if (isLocal && source === Track.Source.Microphone) this.#wanted.microphone = false;
    });
    this.#room.on(RoomEvent.ParticipantPermissionsChanged, (_before, { isLocal }) => {
      if (isLocal) this.#forgetForbidden();
    });
    this.#room.on(RoomEvent.Disconnected, (reason) => this.#disconnected(reason));
    void this.connect();
  }

  async connect(): Promise<void> {
    clearTimeout(this.#timer);
    try {
      const { url, token } = await command("live-classes.joinMedia", { classId: this.#options.classId });
      if (this.#isClosed) return;
      await this.#room.connect(url, token);
      this.#failures = 0;
      this.#problem = null;
      this.#tell();
      this.#forgetForbidden();
      for (const kind of ["microphone", "camera"] as const)
        if (this.#wanted[kind]) await this.turn(kind, true);
    } catch (error) {
      const isDown = error instanceof CallError && error.code === "media_server_down";
      this.#problem = isDown ? "down" : "unreachable";
      this.#retry();
    }
  }

  async turn(source: Source, isOn: boolean): Promise<void> {
    const own = this.#room.localParticipant;
    try {
      if (source === "screen") await own.setScreenShareEnabled(isOn, { audio: true });
      else {
        this.#wanted[source] = isOn;
        await (source === "camera" ? own.setCameraEnabled(isOn) : own.setMicrophoneEnabled(isOn));
      }
    } catch (error) {
      const wasCanceled = source === "screen" && error instanceof Error && error.name === "NotAllowedError";
      if (!wasCanceled && !this.#isClosed) this.#options.onDeviceFailed(source, error);
    }
    this.#tell();
  }

  /** Some browsers only play sound after a click. */
  allowSound(): void {
    void this.#room.startAudio();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    void this.#room.disconnect();
  }

  /** A device that someone may not use must not come on automatically later. */
  #forgetForbidden(): void {
    const allowed = this.#allowed();
    for (const kind of ["microphone", "camera"] as const) this.#wanted[kind] &&= allowed.includes(kind);
  }

  #allowed(): Source[] {
    const { canPublish, canPublishSources = [] } = this.#room.localParticipant.permissions ?? {};
    const numbers: readonly number[] = canPublish ? canPublishSources : [];
    return (["microphone", "camera", "screen"] as const).filter((source) =>
      numbers.includes(sourceNumbers[source]),
    );
  }

  #disconnected(reason: DisconnectReason | undefined): void {
    // Don't reconnect if another tab has joined, or the two would keep pushing each other out.
    if (reason === DisconnectReason.DUPLICATE_IDENTITY) this.#problem = "elsewhere";
    else this.#retry();
    this.#tell();
  }

  /** The random part keeps a whole class from coming back in the same instant. */
  #retry(): void {
    if (this.#isClosed) return;
    clearTimeout(this.#timer);
    const waitMs = Math.min(retryMsMax, 1_000 * 2 ** this.#failures++) * (0.5 + Math.random());
    this.#timer = setTimeout(() => void this.connect(), waitMs);
    this.#tell();
  }

  #tell(): void {
    if (this.#isClosed) return;
    const room = this.#room;
    const own = room.localParticipant;
    const isConnected = room.state === "connected";
    const isReconnecting = room.state === "reconnecting" || room.state === "signalReconnecting";
    const others = [...room.remoteParticipants.values()];
    const everyone: Participant[] = isConnected ? [...others, own] : others;
    this.#options.onChange({
      isConnected,
      problem: this.#problem ?? (isReconnecting ? "reconnecting" : null),
      isSoundBlocked: !room.canPlaybackAudio,
      allowed: isConnected ? this.#allowed() : [],
      isOn: {
        microphone: own.isMicrophoneEnabled,
        camera: own.isCameraEnabled,
        screen: own.isScreenShareEnabled,
      },
      tiles: everyone.map(tileOf),
      sounds: others.flatMap((each) =>
        [...each.audioTrackPublications.values()].flatMap(({ track }) => track ?? []),
      ),
    });
  }
}

function tileOf(participant: Participant): Tile {
  const videoFrom = (source: Track.Source) => {
    const publication = participant.getTrackPublication(source);
    return publication?.isMuted === false ? (publication.track ?? null) : null;
  };
  return {
    personId: participant.identity,
    name: participant.name ?? "",
    isOwn: participant.isLocal,
    isMuted: !participant.isMicrophoneEnabled,
    isSpeaking: participant.isSpeaking,
    spokeAt: participant.lastSpokeAt?.getTime() ?? 0,
    camera: videoFrom(Track.Source.Camera),
    screen: videoFrom(Track.Source.ScreenShare),
  };
}
