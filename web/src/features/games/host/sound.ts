/** The sounds of the host's screen. They are synthesized, so there is nothing to download. */
import { useEffect, useState } from "react";

/** Each note is a MIDI number, with its start and its length in seconds. */
const tunes = {
  join: [
    [79, 0, 0.08],
    [84, 0.07, 0.15],
  ],
  countdown: [
    [67, 0, 0.15],
    [72, 0.15, 0.3],
  ],
  question: [
    [72, 0, 0.1],
    [76, 0.08, 0.1],
    [79, 0.16, 0.3],
  ],
  tick: [
    [55, 0, 0.1],
    [62, 0.5, 0.06],
  ],
  hurry: [
    [81, 0, 0.1],
    [81, 0.5, 0.1],
  ],
  reveal: [
    [48, 0, 1],
    [64, 0, 0.9],
    [67, 0.04, 0.9],
    [72, 0.08, 0.9],
  ],
  leaderboard: [
    [69, 0, 0.1],
    [72, 0.1, 0.1],
    [76, 0.2, 0.25],
  ],
  podium: [
    [60, 0.2, 0.5],
    [64, 0.9, 0.5],
    [67, 1.6, 0.15],
    [72, 1.75, 0.15],
    [76, 1.9, 0.15],
    [79, 2.05, 1.4],
    [84, 2.05, 1.4],
    [60, 2.05, 1.4],
  ],
} as const;

export type Tune = keyof typeof tunes;

const settingKey = "lyceum-game-sound";
const volume = 0.16;

let audio: AudioContext | null = null;

function play(tune: Tune): void {
  audio ??= new AudioContext();
  // Browsers keep it silent until the first click. Notes that were queued until then would all sound together.
  void audio.resume();
  if (audio.state !== "running") return;
  for (const [note, start, length] of tunes[tune]) {
    const at = audio.currentTime + start;
    const oscillator = new OscillatorNode(audio, {
      type: "triangle",
      frequency: 440 * 2 ** ((note - 69) / 12),
    });
    const envelope = new GainNode(audio, { gain: 0 });
    envelope.gain
      .setValueAtTime(0, at)
      .linearRampToValueAtTime(volume, at + 0.01)
      .exponentialRampToValueAtTime(0.001, at + length);
    oscillator.connect(envelope).connect(audio.destination);
    oscillator.start(at);
    oscillator.stop(at + length);
  }
}

/** Whether sound is on. It's off until the host turns it on, and this browser remembers the choice. */
export function useSoundSetting(): [boolean, (isOn: boolean) => void] {
  const [isOn, setOn] = useState(() => localStorage.getItem(settingKey) === "on");
  function choose(next: boolean) {
    localStorage.setItem(settingKey, next ? "on" : "off");
    setOn(next);
    if (next) play("join");
  }
  return [isOn, choose];
}

/** Plays the tune whenever it or `cue` changes. Null is silence. */
export function useTune(tune: Tune | null, cue: number | null): void {
  useEffect(() => {
    if (tune !== null && cue !== null) play(tune);
  }, [tune, cue]);
}
