/** Lets people see and test their camera, microphone and speakers before anyone else does. */
import { useEffect, useRef, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { Select } from "../../../ui/forms/choices.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { type DeviceKind, deviceProblem, useDeviceChoice } from "./devices.ts";

const levelEveryMs = 100;

export function DeviceCheck() {
  const camera = useDevice("camera");
  const microphone = useDevice("microphone");
  const video = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    if (video.current !== null) video.current.srcObject = camera.stream;
  }, [camera.stream]);
  return (
    <section className="stack" aria-label={text("live-classes.check")}>
      <div className="class-tile" data-own="">
        <video
          ref={video}
          hidden={camera.stream === null}
          aria-label={text("live-classes.check.preview")}
          autoPlay
          muted
          playsInline
        />
        {camera.stream === null && <p>{text("live-classes.check.cameraOff")}</p>}
      </div>
      <div className="row">
        <Button icon={camera.isOn ? "camera" : "cameraOff"} onPress={() => camera.setOn(!camera.isOn)}>
          {text(camera.isOn ? "live-classes.camera.stop" : "live-classes.camera.start")}
        </Button>
        <Button
          icon={microphone.isOn ? "microphone" : "microphoneOff"}
          onPress={() => microphone.setOn(!microphone.isOn)}
        >
          {text(microphone.isOn ? "live-classes.microphone.stop" : "live-classes.microphone.start")}
        </Button>
        <Button look="quiet" onPress={playTone}>
          {text("live-classes.check.speakers")}
        </Button>
      </div>
      {microphone.stream !== null && <Level stream={microphone.stream} />}
      {[camera, microphone].map(({ kind, problem, options, shownId, setDeviceId }) => (
        <div key={kind} hidden={problem === null && options.length < 2}>
          {problem !== null && <Notice tone="warm">{problem}</Notice>}
          {options.length > 1 && (
            <Select
              label={text(`live-classes.check.${kind}`)}
              options={options}
              value={shownId}
              onChange={setDeviceId}
            />
          )}
        </div>
      ))}
    </section>
  );
}

interface OpenDevice {
  readonly stream: MediaStream | null;
  readonly problem: string | null;
  /** Browsers only name devices once one is allowed. */
  readonly options: readonly { readonly value: string; readonly label: string }[];
}

const closed: OpenDevice = { stream: null, problem: null, options: [] };

/** Keeps the chosen device open while it's on. */
function useDevice(kind: DeviceKind) {
  const choice = useDeviceChoice(kind);
  const { isOn, deviceId } = choice;
  const [device, setDevice] = useState(closed);
  useEffect(() => {
    if (!isOn) return;
    let isOver = false;
    const opening = openDevice(kind, deviceId);
    void opening.then((opened) => isOver || setDevice(opened));
    return () => {
      isOver = true;
      setDevice(closed);
      void opening.then(({ stream }) => {
        for (const track of stream?.getTracks() ?? []) track.stop();
      });
    };
  }, [kind, isOn, deviceId]);
  return { kind, ...choice, ...device, shownId: device.stream?.getTracks()[0]?.getSettings().deviceId ?? "" };
}

async function openDevice(kind: DeviceKind, deviceId: string): Promise<OpenDevice> {
  const medium = kind === "camera" ? "video" : "audio";
  try {
    // Browsers take a preferred device as a hint only, so ask for exactly that one, as long as it's plugged in.
    const open = (wanted: MediaTrackConstraints) => navigator.mediaDevices.getUserMedia({ [medium]: wanted });
    const stream = await (deviceId === ""
      ? open({})
      : open({ deviceId: { exact: deviceId } }).catch(() => open({})));
    const devices = (await navigator.mediaDevices.enumerateDevices()).filter(
      (each) => each.kind === `${medium}input`,
    );
    return {
      stream,
      problem: null,
      options: devices.map(({ deviceId: value, label }) => ({ value, label })),
    };
  } catch (error) {
    return { ...closed, problem: deviceProblem(kind, error) };
  }
}

/** How loud the microphone is. */
function Level({ stream }: { readonly stream: MediaStream }) {
  const [level, setLevel] = useState(0);
  useEffect(() => {
    const context = new AudioContext();
    const analyser = context.createAnalyser();
    context.createMediaStreamSource(stream).connect(analyser);
    const samples = new Float32Array(analyser.fftSize);
    const timer = setInterval(() => {
      analyser.getFloatTimeDomainData(samples);
      const peak = samples.reduce((highest, sample) => Math.max(highest, sample), 0);
      setLevel((before) => Math.max(Math.sqrt(peak), before * 0.8));
    }, levelEveryMs);
    return () => {
      clearInterval(timer);
      void context.close();
    };
  }, [stream]);
  return (
    <label className="class-level">
      {text("live-classes.check.level")}
      <meter value={level} />
    </label>
  );
}

function playTone(): void {
  const context = new AudioContext();
  const tone = new OscillatorNode(context, { frequency: 523 });
  const volume = new GainNode(context, { gain: 0.2 });
  volume.gain.setTargetAtTime(0, 0.2, 0.15);
  tone.connect(volume).connect(context.destination);
  tone.onended = () => void context.close();
  tone.start();
  tone.stop(1);
}
