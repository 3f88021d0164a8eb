/** Gives the strips of scanned pages their printed text, so that their numbers can be found like any others. */

import { UnreadableFile } from "../port.ts";
import { type Cutting, stripLimits } from "./cut.ts";
import type { Strip, StrippedFile } from "./strips.ts";

/** In points. */
export interface ScannedLine extends Readonly<Record<"page" | "indent" | "baseline" | "size", number>> {
  readonly text: string;
  readonly prose: string;
}

/** Handwriting stays without text, and so do the pages that there is no time or memory for. */
export async function withScannedText(
  { documents, path, signal }: Omit<Cutting, "onPicture">,
  file: StrippedFile,
): Promise<StrippedFile> {
  const args = file.pages.flatMap(({ isScan }, at) => (isScan ? String(at + 1) : []));
  if (args.length === 0) return file;
  const lines: ScannedLine[] = [];
  const onChunk = async (some: ScannedLine[]) => void lines.push(...some);
  const program = new URL("./scan-process.ts", import.meta.url);
  await documents.readWith(path, { program, args, onChunk }, signal).catch((error: unknown) => {
    if (!(error instanceof UnreadableFile)) throw error;
  });
  const byPage = Map.groupBy(lines, ({ page }) => page);
  const strips = file.strips.flatMap((strip) => withLines(strip, byPage.get(strip.area?.page ?? 0) ?? []));
  return strips.length > stripLimits.strips ? file : { ...file, strips };
}

/** Lines that touch are one band of ink, so a strip can have several. */
function withLines(strip: Strip, all: readonly ScannedLine[]): Strip[] {
  const { area, drawing = 0 } = strip;
  if (area === null || strip.text !== "") return [strip];
  const middleOf = ({ baseline, size }: ScannedLine) => baseline - size / 3;
  const lines = all
    .filter((line) => middleOf(line) >= area.top && middleOf(line) < area.bottom)
    .sort((one, other) => one.baseline - other.baseline);
  const tops = lines.map((line, at) => {
    const above = lines[at - 1];
    return above === undefined
      ? area.top
      : Math.round(Math.max((middleOf(above) + middleOf(line)) / 2, line.baseline - 1.2 * line.size));
  });
  const strips = lines.map(({ page: _, ...line }, at) => ({
    ...strip,
    ...line,
    area: { ...area, top: tops[at] ?? area.top, bottom: tops[at + 1] ?? area.bottom },
    drawing: Math.max(1, Math.round(drawing / lines.length)),
  }));
  return strips.length === 0 ? [strip] : strips;
}
