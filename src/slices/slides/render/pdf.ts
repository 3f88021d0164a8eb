/** Paints pages into a tagged PDF with bookmarks. It never has notes or sources. */
import { buffer } from "node:stream/consumers";

import { present } from "#base/assert.ts";
import { newPdf, type Pdf, writeLine } from "#engines/documents/writing/pdf-text.ts";
import type { Theme } from "../content/themes.ts";
import { draw } from "../layout/draw.ts";
import type { DrawnLine, DrawnPart } from "../layout/drawing.ts";
import { numberBox, numberSize, pageSize } from "../layout/page.ts";
import type { RenderTask, SlidePages } from "./render.ts";

const tags = { title: "H1", text: "P", figure: "Figure" };

export function writePdf(
  slides: SlidePages,
  theme: Theme,
  { title, images, now }: RenderTask,
): Promise<Uint8Array> {
  const pdf = newPdf({
    pdfVersion: "1.7",
    tagged: true,
    displayTitle: true,
    info: { Title: title, Creator: "Lyceum", CreationDate: new Date(now) },
  });
  let number = 0;
  for (const { slide, pages } of slides)
    for (const [at, page] of pages.entries()) {
      pdf.addPage({ size: [pageSize.width, pageSize.height], margin: 0 });
      if (at === 0) pdf.outline.addItem(slide.title);
      const section = pdf.struct("Sect");
      pdf.addStructure(section);
      for (const part of draw(page, theme).parts) {
        const content = () => paint(pdf, part, images);
        if (part.role === "decoration") unspoken(pdf, content);
        else
          section.add(
            pdf.struct(tags[part.role], part.role === "figure" ? { alt: part.spoken } : {}, [content]),
          );
      }
      section.end();
      number++;
      if (slide.cover === undefined) unspoken(pdf, () => writeLine(pdf, pageNumber(number, theme)));
    }
  pdf.end();
  return buffer(pdf);
}

function unspoken(pdf: Pdf, content: () => void): void {
  pdf.markContent("Artifact");
  content();
  pdf.endMarkedContent();
}

function pageNumber(number: number, theme: Theme): DrawnLine {
  const [x, y] = [numberBox.x + numberBox.width, numberBox.y + numberSize];
  return {
    text: String(number),
    x,
    y,
    size: numberSize,
    face: "regular",
    color: theme.muted,
    align: "right",
    isRtl: false,
  };
}

function paint(pdf: Pdf, { paths, lines, image }: DrawnPart, images: RenderTask["images"]): void {
  for (const { path, color, stroke } of paths) {
    if (stroke === 0) pdf.fillColor(color).path(path).fill();
    else pdf.strokeColor(color).lineWidth(stroke).lineJoin("round").path(path).stroke();
  }
  for (const line of lines) writeLine(pdf, line);
  if (image === null) return;
  const { path } = present(images.get(image.imageId), "the deck has the image");
  pdf.image(path, image.x, image.y, { width: image.width, height: image.height });
}
