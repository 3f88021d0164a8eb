/** The ending of a file whose name must not tell who made it. */

import { extname } from "node:path";
import { textTypeOf } from "#shared/text/text-kinds.ts";
import { documentFormatOf } from "../port.ts";

/** The original's ending only stays if it decides the type, because `essay.bello` has a name there. */
export function namelessEnding(fileName: string, type: string): string {
  if (textTypeOf("application/octet-stream", fileName) === type) return extname(fileName).toLowerCase();
  return `.${documentFormatOf(type) ?? type.split("/")[1]}`;
}
