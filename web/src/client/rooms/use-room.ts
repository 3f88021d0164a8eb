/** A room for React pages. */
import { useEffect, useMemo, useRef, useState } from "react";
import type { RoomName } from "../contract.ts";
import {
  connecting,
  connectToRoom,
  type RoomAddress,
  type RoomClient,
  type RoomListeners,
  type RoomState,
} from "./room-client.ts";

/** Stays connected while the page is shown: `const { view, me, status, send, now } = useRoom("games.game", { id })`. */
export function useRoom<Name extends RoomName>(
  room: Name,
  address: RoomAddress,
  listeners: Omit<RoomListeners<Name>, "onChange"> = {},
): RoomState<Name> & Omit<RoomClient<Name>, "close"> {
  const [state, setState] = useState<RoomState<Name>>(connecting);
  const client = useRef<RoomClient<Name> | null>(null);
  const latest = useRef(listeners);
  latest.current = listeners;
  const isCode = "code" in address;
  const key = isCode ? address.code : address.id;

  useEffect(() => {
    setState(connecting);
    const opened = connectToRoom(room, isCode ? { code: key } : { id: key }, {
      onChange: setState,
      onEvent: (event) => latest.current.onEvent?.(event),
      onGap: () => latest.current.onGap?.(),
    });
    client.current = opened;
    return opened.close;
  }, [room, isCode, key]);

  const actions = useMemo<Omit<RoomClient<Name>, "close">>(
    () => ({
      send: async (type, data) =>
        client.current === null
          ? { code: "unavailable", message: "Not connected yet. Try again." }
          : client.current.send(type, data),
      now: () => client.current?.now() ?? Date.now(),
    }),
    [],
  );
  return { ...state, ...actions };
}
