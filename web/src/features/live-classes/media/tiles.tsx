/** Shows and plays the other people in the call. */
import type { Track } from "livekit-client";
import { useEffect, useRef } from "react";
import { Button } from "../../../ui/button.tsx";
import { Avatar } from "../../../ui/elements.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { useClass } from "../live/class-context.ts";
import type { Tile } from "./use-call.ts";

/** Hosts and the latest speakers get a tile. The tiles keep their order, so that faces don't jump around. */
export function Tiles({ countMax }: { readonly countMax: number }) {
  const { call, view } = useClass();
  const hostIds = new Set(view.people.filter(({ isHost }) => isHost).map(({ personId }) => personId));
  const isHost = (tile: Tile) => Number(hostIds.has(tile.personId));
  const isActive = (tile: Tile) => Number(tile.camera !== null || !tile.isMuted);
  const chosen = new Set(
    call.tiles
      .toSorted(
        (one, other) =>
          isHost(other) - isHost(one) || isActive(other) - isActive(one) || other.spokeAt - one.spokeAt,
      )
      .slice(0, countMax),
  );
  const shown = call.tiles
    .filter((tile) => chosen.has(tile))
    .sort((one, other) => isHost(other) - isHost(one));
  if (shown.length === 0) return null;
  return (
    <ul
      className="class-tiles"
      data-columns={Math.ceil(Math.sqrt(shown.length))}
      aria-label={text("live-classes.videos")}
    >
      {shown.map(({ personId, name, camera, isOwn, isMuted, isSpeaking }) => (
        <li
          key={personId}
          className="class-tile"
          data-own={isOwn ? "" : undefined}
          data-speaking={isSpeaking ? "" : undefined}
        >
          {camera === null ? (
            <Avatar name={name} />
          ) : (
            <Video track={camera} label={text("live-classes.videoOf", { name })} />
          )}
          <p className="class-tile-name">
            {isMuted && <Icon name="microphoneOff" />}
            <bdi>{isOwn ? text("live-classes.you") : name}</bdi>
            {isMuted && <span className="visually-hidden">{text("live-classes.muted")}</span>}
          </p>
        </li>
      ))}
    </ul>
  );
}

export function Video({ track, label }: { readonly track: Track; readonly label: string }) {
  const element = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    const video = element.current;
    if (video === null) return;
    track.attach(video);
    return () => void track.detach(video);
  }, [track]);
  return <video ref={element} aria-label={label} muted playsInline />;
}

/** Plays the sound, and says if something is wrong with the call. */
export function CallStatus() {
  const { sounds, problem, isSoundBlocked, actions } = useClass().call;
  return (
    <>
      {sounds.map((track) => (
        <Sound key={track.sid} track={track} />
      ))}
      {problem !== null && (
        <Notice tone="warm">
          <div className="row row-apart">
            <p>{text(`live-classes.call.${problem}`)}</p>
            {problem === "elsewhere" && (
              <Button onPress={() => void actions?.connect()}>{text("live-classes.call.useHere")}</Button>
            )}
          </div>
        </Notice>
      )}
      {isSoundBlocked && (
        <Button onPress={() => actions?.allowSound()}>{text("live-classes.call.allowSound")}</Button>
      )}
    </>
  );
}

function Sound({ track }: { readonly track: Track }) {
  useEffect(() => {
    const audio = document.body.appendChild(track.attach());
    return () => track.detach(audio).remove();
  }, [track]);
  return null;
}
