/** Reads subtitles in WebVTT (https://www.w3.org/TR/webvtt1/) or SubRip, for the index and for transcripts. */

export interface Speech {
  /** When it starts. */
  readonly second: number;
  readonly text: string;
}

const timing = /^(?:(\d{1,3}):)?(\d\d):(\d\d)[.,]\d{1,3}[ \t]*-->.*$/m;
const entities: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", nbsp: " " };
/** Automatic captions have no periods. */
const sentenceSecondsMax = 20;

/** What is said. Cues are joined until a sentence ends, and those without a valid time are skipped. */
export function speechOf(subtitles: string): Speech[] {
  const speech: { second: number; text: string }[] = [];
  let before = "";
  for (const cue of subtitles.split(/\n\n+/)) {
    const time = timing.exec(cue);
    if (time === null) continue;
    const second = (Number(time[1] ?? 0) * 60 + Number(time[2])) * 60 + Number(time[3]);
    const lines = cue
      .slice(time.index + time[0].length)
      .replace(/<[/\w][^<>]*>|\{\\[^{}]*\}/g, "")
      .replace(/&(amp|lt|gt|nbsp|lrm|rlm);/g, (_, name: string) => entities[name] ?? "")
      .split("\n")
      .map((line) => line.trim())
      // Rolling captions repeat the previous line.
      .filter((line) => line !== "" && line !== before);
    if (lines.length === 0) continue;
    const last = speech.at(-1);
    if (last && !/[.!?。！？]["”]?$/.test(before) && second - last.second < sentenceSecondsMax)
      last.text += ` ${lines.join(" ")}`;
    else speech.push({ second, text: lines.join(" ") });
    before = lines.at(-1) ?? "";
  }
  return speech;
}
