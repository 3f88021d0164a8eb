/** The ending of a file whose name must not tell who made it. */

import { extname } from "node:path";
import mime from "mime";
import { textTypeOf } from "#shared/text/text-kinds.ts";
import { documentFormatOf } from "../port.ts";

const unknownType = "application/octet-stream";

/** The original's ending only stays if it's a known one, because `essay.bello` has a name there. Empty if the type has none. */
export function namelessEnding(fileName: string, type: string): string {
  const own = extname(fileName).toLowerCase();
  if (textTypeOf(unknownType, fileName) === type) return own;
  const format = documentFormatOf(type);
  if (format === null && mime.getType(own) !== null) return own;
  const ending = format ?? (type === unknownType ? null : mime.getExtension(type));
  return ending === null ? "" : `.${ending}`;
}
