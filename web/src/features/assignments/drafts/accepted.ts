/** The files that an assignment accepts, in words and for the file dialog. */

import type { Assignment } from "../../../client/contract.ts";
import { bytesText } from "../../../ui/elements.tsx";
import { listText } from "../../../ui/list-text.ts";
import { text } from "../../../ui/text.ts";

const endingsOfKind: Readonly<Record<Assignment["acceptedKinds"][number], readonly string[]>> = {
  pdf: [".pdf"],
  png: [".png"],
  jpeg: [".jpg", ".jpeg"],
  gif: [".gif"],
  webp: [".webp"],
  text: [".txt", ".md", ".csv"],
  document: [".docx", ".xlsx", ".pptx", ".odt", ".ods", ".odp"],
  zip: [".zip"],
  epub: [".epub"],
  audio: [".mp3", ".ogg"],
  video: [".mp4", ".webm"],
};

/** Empty if any type is allowed, and for text, which can have any extension. */
export function acceptOf({ acceptedKinds, acceptedEndings }: Assignment): readonly string[] {
  if (acceptedKinds.includes("text")) return [];
  return [
    ...acceptedKinds.flatMap((kind) => endingsOfKind[kind] ?? []),
    ...acceptedEndings.map((ending) => `.${ending}`),
  ];
}

export function acceptsPdf({ acceptedKinds, acceptedEndings }: Assignment): boolean {
  const acceptsAll = acceptedKinds.length === 0 && acceptedEndings.length === 0;
  return acceptsAll || acceptedKinds.includes("pdf") || acceptedEndings.includes("pdf");
}

export function takenText(assignment: Assignment): string {
  const { acceptedKinds, acceptedEndings, fileBytesMax } = assignment;
  const names = [
    ...acceptedKinds.map((kind) => text(`assignments.kind.${kind}`)),
    ...acceptedEndings.map((ending) => `.${ending}`),
  ];
  const size = bytesText(fileBytesMax);
  return names.length === 0
    ? text("submit.takenAny", { size })
    : text("submit.taken", { names: listText(names), size });
}
