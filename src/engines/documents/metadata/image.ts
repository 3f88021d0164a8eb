/** Keeps only the parts of a JPEG or PNG that are needed to draw it. The pixels aren't decoded, so they lose nothing. */
import { imageSize } from "image-size";

/** A JPEG or PNG without its metadata. Returns an empty buffer for any other format, and throws for a damaged image. */
export function cleanImage(bytes: Buffer): Buffer {
  const start = bytes.toString("hex", 0, 4);
  if (start.startsWith("ffd8ff")) return cleanJpeg(bytes);
  return start === "89504e47" ? cleanPng(bytes) : Buffer.of();
}

const markers = { end: 0xd9, scan: 0xda, firstApplication: 0xe0, padding: 0xff };
/** The application segments that say how to read the colors. */
const colorSegments = ["JFIF", "ICC_PROFILE", "Adobe"];

/** Also drops what follows the image, where phones put a second picture or a video. */
function cleanJpeg(bytes: Buffer): Buffer {
  const kept = [bytes.subarray(0, 2), orientationSegment(bytes)];
  for (let at = nextMarker(bytes, 2); at < bytes.length && bytes[at + 1] !== markers.end;) {
    const marker = bytes.readUInt8(at + 1);
    const end = at + 2 + bytes.readUInt16BE(at + 2);
    const next = nextMarker(bytes, end);
    const label = bytes.toString("latin1", at + 4, at + 16);
    if (marker < markers.firstApplication || colorSegments.some((name) => label.startsWith(name)))
      kept.push(bytes.subarray(at, marker === markers.scan ? next : end));
    at = next;
  }
  return Buffer.concat([...kept, Buffer.of(0xff, markers.end)]);
}

/** Skips compressed data, in which 0xff is followed by 0 or a restart marker. */
function nextMarker(bytes: Buffer, from: number): number {
  for (let at = bytes.indexOf(0xff, from); at >= 0; at = bytes.indexOf(0xff, at + 1)) {
    const marker = bytes[at + 1] ?? 0;
    if (marker !== 0 && marker !== markers.padding && (marker < 0xd0 || marker > 0xd7)) return at;
  }
  return bytes.length;
}

/** Exif with a single tag. Without it, a photo from a phone would lie on its side. */
function orientationSegment(jpeg: Buffer): Buffer {
  const { orientation = 1 } = imageSize(jpeg);
  if (orientation < 2 || orientation > 8) return Buffer.of();
  const header = "ffe100224578696600004d4d002a00000008";
  return Buffer.from(`${header}00010112000300000001000${orientation}000000000000`, "hex");
}

const drawingChunks = ["IHDR", "PLTE", "IDAT", "IEND", "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "pHYs"];

function cleanPng(bytes: Buffer): Buffer {
  const kept = [bytes.subarray(0, 8)];
  for (let at = 8, name = ""; name !== "IEND";) {
    const end = at + 12 + bytes.readUInt32BE(at);
    name = bytes.toString("latin1", at + 4, at + 8);
    if (drawingChunks.includes(name)) kept.push(bytes.subarray(at, end));
    at = end;
  }
  return Buffer.concat(kept);
}
