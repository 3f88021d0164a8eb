/** The camera and microphone that this browser uses in classes. */
import { useRemembered } from "../../../shared/remembered.ts";
import { text } from "../../../ui/text.ts";

export type DeviceKind = "camera" | "microphone";

export interface DeviceChoice {
  readonly isOn: boolean;
  /** Empty for the default. */
  readonly deviceId: string;
}

/** Both are off until someone turns them on in the device check. */
export function useDeviceChoice(kind: DeviceKind) {
  const [state, setState] = useRemembered(`class-${kind}`);
  const [deviceId, setDeviceId] = useRemembered(`class-${kind}-id`);
  return {
    isOn: state === "on",
    deviceId,
    setOn: (isOn: boolean) => setState(isOn ? "on" : "off"),
    setDeviceId,
  };
}

/** Says why a device didn't start, and what to do about it. */
export function deviceProblem(kind: DeviceKind | "screen", error: unknown): string {
  const device = text(`live-classes.device.${kind}`);
  if (!isSecureContext) return text("live-classes.device.insecure");
  const name = error instanceof Error ? error.name : "";
  if (name === "NotAllowedError") return text("live-classes.device.blocked", { device });
  if (name === "NotFoundError") return text("live-classes.device.missing", { device });
  return text("live-classes.device.busy", { device });
}
