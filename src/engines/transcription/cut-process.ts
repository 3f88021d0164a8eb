/** Copies packets of sound into a small file of their own. Nothing is decoded, so it's fast and needs no ffmpeg. */
import { fstatSync, readSync } from "node:fs";
import {
  ALL_FORMATS,
  type AudioCodec,
  BufferTarget,
  EncodedAudioPacketSource,
  EncodedPacketSink,
  FlacOutputFormat,
  Input,
  Mp3OutputFormat,
  Mp4OutputFormat,
  Output,
  type OutputFormat,
  StreamSource,
  WavOutputFormat,
  WebMOutputFormat,
} from "mediabunny";
import { givenFileDescriptor } from "#base/workers/process.ts";
import { readerArguments, serveChunks } from "../documents/far-side.ts";
import type { Cut } from "./port.ts";

/**
 * The length of one part. Whisper forgets the vocabulary in its prompt after a minute or two, so short parts also get better
 * spelling.
 */
const secondsMax = 120;
const bytesMax = 20_000_000;
/** Servers refuse a file with hardly any sound, so the last moments stay with the part before. */
const restSecondsMin = 2;

/** The first of these that can hold the codec. OpenAI's API takes them all. */
function formatFor(codec: AudioCodec): OutputFormat | undefined {
  return [Mp3OutputFormat, WavOutputFormat, FlacOutputFormat, WebMOutputFormat, Mp4OutputFormat]
    .map((Format) => new Format())
    .find((format) => format.getSupportedAudioCodecs().includes(codec));
}

async function cut(fromSeconds: number): Promise<Cut> {
  const source = new StreamSource({
    getSize: () => fstatSync(givenFileDescriptor).size,
    read(start, end) {
      const bytes = new Uint8Array(end - start);
      readSync(givenFileDescriptor, bytes, 0, bytes.length, start);
      return bytes;
    },
    prefetchProfile: "fileSystem",
  });
  const input = new Input({ source, formats: ALL_FORMATS });
  const track = await input.getPrimaryAudioTrack();
  if (track === null) return { problem: (await input.getTracks()).length === 0 ? "unreadable" : "no_sound" };
  const [codec, decoderConfig] = [await track.getCodec(), await track.getDecoderConfig()];
  const format = codec === null ? undefined : formatFor(codec);
  if (codec === null || format === undefined || decoderConfig === null) return { problem: "unreadable" };
  const total = await track.computeDuration();
  const sink = new EncodedPacketSink(track);
  const first = (await sink.getPacket(fromSeconds)) ?? (await sink.getFirstPacket());
  if (first === null) return { problem: "no_sound" };

  const target = new BufferTarget();
  const output = new Output({ format, target });
  const packets = new EncodedAudioPacketSource(codec);
  output.addAudioTrack(packets);
  await output.start();
  let [end, bytes, isLast] = [first.timestamp, 0, true];
  for await (const packet of sink.packets(first)) {
    const isFull = packet.timestamp - first.timestamp >= secondsMax || bytes >= bytesMax;
    isLast = !isFull || (total - packet.timestamp < restSecondsMin && bytes < 1.2 * bytesMax);
    if (!isLast) break;
    await packets.add(packet.clone({ timestamp: packet.timestamp - first.timestamp }), { decoderConfig });
    bytes += packet.byteLength;
    end = packet.timestamp + packet.duration;
  }
  await output.finalize();
  const sound = {
    fileName: `sound${format.fileExtension.replace(".mp4", ".m4a")}`,
    bytes: new Uint8Array(target.buffer ?? new ArrayBuffer(0)),
    durationMs: Math.round(1_000 * (end - first.timestamp)),
  };
  return { sound, startMs: Math.round(1_000 * first.timestamp), totalMs: Math.round(1_000 * total), isLast };
}

await serveChunks(async function* () {
  yield await cut(Number(readerArguments()[0]) / 1_000);
});
