/** The audio and video of a class, for React. LiveKit's library only loads if the class has them. */
import type { Track } from "livekit-client";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { toast } from "../../../ui/toast.tsx";
import type { Call } from "./call.ts";
import { type DeviceKind, deviceProblem, useDeviceChoice } from "./devices.ts";

export type Source = DeviceKind | "screen";

/** Someone in the call. */
export interface Tile {
  readonly personId: string;
  readonly name: string;
  readonly isOwn: boolean;
  readonly isMuted: boolean;
  readonly isSpeaking: boolean;
  /** Milliseconds UTC. 0 if they haven't spoken. */
  readonly spokeAt: number;
  readonly camera: Track | null;
  readonly screen: Track | null;
}

export interface CallState {
  readonly isConnected: boolean;
  /** Lyceum can't reach the media server, this browser can't or has just lost it, or another tab has taken over. */
  readonly problem: "down" | "unreachable" | "reconnecting" | "elsewhere" | null;
  readonly isSoundBlocked: boolean;
  readonly allowed: readonly Source[];
  readonly isOn: Readonly<Record<Source, boolean>>;
  readonly tiles: readonly Tile[];
  /** Everyone else's audio. */
  readonly sounds: readonly Track[];
}

const noCall: CallState = {
  isConnected: false,
  problem: null,
  isSoundBlocked: false,
  allowed: [],
  isOn: { microphone: false, camera: false, screen: false },
  tiles: [],
  sounds: [],
};

/** `actions` is null until the library has loaded. */
export function useCall(classId: string, isWanted: boolean): CallState & { readonly actions: Call | null } {
  const [state, setState] = useState(noCall);
  const [actions, setActions] = useState<Call | null>(null);
  const camera = useDeviceChoice("camera");
  const microphone = useDeviceChoice("microphone");
  const isFirstCall = useRef(true);
  // If the video comes back later in the class, devices must not come on automatically.
  const chosenDevices = useEffectEvent(() => {
    const isOn = isFirstCall.current;
    isFirstCall.current = false;
    return {
      camera: { ...camera, isOn: isOn && camera.isOn },
      microphone: { ...microphone, isOn: isOn && microphone.isOn },
    };
  });
  useEffect(() => {
    if (!isWanted) return;
    let call: Call | null = null;
    let isOver = false;
    import("./call.ts").then(
      ({ Call }) => {
        if (isOver) return;
        const onDeviceFailed = (source: Source, error: unknown) => toast(deviceProblem(source, error));
        call = new Call({ classId, devices: chosenDevices(), onChange: setState, onDeviceFailed });
        setActions(call);
      },
      () => setState({ ...noCall, problem: "unreachable" }),
    );
    return () => {
      isOver = true;
      call?.close();
      setState(noCall);
      setActions(null);
    };
  }, [classId, isWanted]);
  return { ...state, actions };
}
