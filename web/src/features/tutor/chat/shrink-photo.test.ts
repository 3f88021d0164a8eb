/** Node can't draw, so the browser's decoder and canvas are fakes. The "JPEG" that they make names the size that was drawn. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { hostedPhotoBytesMax } from "../../../../../src/shared/tutor-lesson.ts";
import { shrinkPhoto } from "./shrink-photo.ts";

Object.assign(globalThis, {
  async createImageBitmap({ name }: File) {
    if (name === "damaged.jpg") throw new Error("It can't be decoded.");
    return { width: 3_600, height: 4_800 };
  },
  OffscreenCanvas: class {
    readonly width: number;
    readonly height: number;
    #area: number[] = [];
    constructor(width: number, height: number) {
      this.width = width;
      this.height = height;
    }
    getContext = () => ({ drawImage: (_picture: unknown, ...area: number[]) => this.#area.push(...area) });
    convertToBlob = async () => new Blob([this.#area.slice(2).join(" by ")]);
  },
});

const fileOf = (name: string, { type = "image/jpeg", bytes = hostedPhotoBytesMax + 1 } = {}) =>
  new File([new Uint8Array(bytes)], name, { type });

test("a photo that is too large for a hosted model is shrunk, and keeps its name and shape", async () => {
  const small = await shrinkPhoto(fileOf("work.jpg"));
  assert.deepEqual([small.name, small.type, await small.text()], ["work.jpg", "image/jpeg", "1800 by 2400"]);
});

test("a small photo, a damaged one and other files stay as they are", async () => {
  const files = [
    fileOf("small.jpg", { bytes: hostedPhotoBytesMax }),
    fileOf("damaged.jpg"),
    fileOf("work.pdf", { type: "application/pdf" }),
  ];
  for (const file of files) assert.equal(await shrinkPhoto(file), file);
});
