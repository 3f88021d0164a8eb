/** How operations call the media server, and what people hear if they can't. */
import { type MediaServer, MediaServerFailure } from "#engines/media-server/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Services } from "#kernel/declare/services.ts";

export const mediaRefusals = {
  no_video: "failed_precondition",
  media_server_down: "failed_precondition",
} as const;

export const noVideo = () => new Refusal("no_video", "This class has no audio or video right now.");

/** Runs `work`, or refuses with one of `mediaRefusals`. */
export async function withMediaServer(
  { mediaServer }: Services,
  work: (server: MediaServer) => Promise<void>,
): Promise<void> {
  if (mediaServer === null) throw noVideo();
  try {
    await work(mediaServer);
  } catch (error) {
    if (!(error instanceof MediaServerFailure)) throw error;
    throw new Refusal(
      "media_server_down",
      "The video server isn't responding. Everything else in the class still works.",
    );
  }
}
