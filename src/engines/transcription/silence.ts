/** Sound for testing a server without sending anyone's voice. */
import type { Sound } from "./port.ts";

const samplesPerSecond = 16_000;

/** A WAV file with 16-bit mono samples. */
export function silence(seconds = 2): Sound {
  const dataBytes = 2 * samplesPerSecond * seconds;
  const bytes = Buffer.alloc(44 + dataBytes);
  bytes.write("RIFF....WAVEfmt ");
  bytes.writeUInt32LE(36 + dataBytes, 4);
  // The size of this chunk, PCM and one channel, samples and bytes per second, then bytes and bits per sample.
  const format = [16, 0x1_0001, samplesPerSecond, 2 * samplesPerSecond, 0x10_0002];
  for (const [at, field] of format.entries()) bytes.writeUInt32LE(field, 16 + 4 * at);
  bytes.write("data", 36);
  bytes.writeUInt32LE(dataBytes, 40);
  return { fileName: "silence.wav", bytes, durationMs: 1_000 * seconds };
}
