/**
 * The readers and writers that other slices may use. They are apart from the slice's `api.ts`, because they load large
 * libraries: import them in a reading process, or with `await import()`.
 */

export { imageIdOf, imageIdsIn } from "#shared/questions/image-ids.ts";
export { fingerprintOf } from "../item/part-ids.ts";
export { problemsOf } from "../item/problems.ts";
export { categoryDepthMax, categoryLengthMax, imageBytesMax, NewItem } from "../schema.ts";
export { sizeOfImage } from "./image-size.ts";
export { fromHtml, looksLikeHtml, plainFromHtml } from "./markup/from-html.ts";
export { isToolLaunch, sourceOf, webAddressOf } from "./markup/players.ts";
export { htmlWriter } from "./markup/to-html.ts";
export { readMoodleXml } from "./moodle/read-xml.ts";
export { readV1Item } from "./qti/read-v1.ts";
export { fieldOf } from "./qti/v1-material.ts";
export { type ReadItem, readItem } from "./read-item.ts";
export { type Images, Reading } from "./reading.ts";
export { writers } from "./write-file.ts";
