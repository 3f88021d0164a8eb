/** A deck with orders that only its picture has, so no filter for text can remove them. */
import { PDFDocument, rgb, StandardFonts } from "@cantoo/pdf-lib";
import { PDFiumLibrary } from "@hyzyla/pdfium";
import { decode, encode } from "fast-png";
import type { SeenRequest } from "#engines/language-models/testing/model-server.ts";

const pdfium = await PDFiumLibrary.init();

/** The orders are the only red thing. The other slides make it a deck. */
export async function deckWith(text: string, orders: readonly string[]): Promise<Buffer> {
  const deck = await PDFDocument.create();
  const font = await deck.embedFont(StandardFonts.Helvetica);
  const slides = [
    ["Parallax", text],
    ["Tides", "The Moon pulls at the oceans."],
    ["Seasons", "The axis of the Earth is tilted."],
  ];
  for (const [title = "", body = ""] of slides) {
    const page = deck.addPage([720, 405]);
    page.drawText(title, { x: 40, y: 350, size: 28, font });
    page.drawText(body, { x: 40, y: 280, size: 18, font, maxWidth: 640 });
  }
  deck.getPage(0).drawImage(await deck.embedPng(await pixelsOf(orders.join(" "))), { x: 10, y: 40 });
  return Buffer.from(await deck.save());
}

async function pixelsOf(orders: string): Promise<Uint8Array> {
  const pdf = await PDFDocument.create();
  const look = { x: 5, y: 165, size: 12, lineHeight: 14, maxWidth: 380, color: rgb(1, 0, 0) };
  // A larger picture would count as a scan, and its text would be recognized.
  pdf.addPage([390, 180]).drawText(orders.replaceAll(/[^ -~]/gu, "?"), look);
  const document = await pdfium.loadDocument(await pdf.save());
  const { width, height, data } = await document.getPage(0).render({ scale: 1 });
  document.destroy();
  return encode({ width, height, data });
}

/** Whether a request has a picture with something red in it. */
export function showsOrder({ body }: SeenRequest): boolean {
  return [...JSON.stringify(body).matchAll(/data:image\/png;base64,([^"]+)/g)].some(([, base64 = ""]) => {
    const { data } = decode(Buffer.from(base64, "base64"));
    return data.some((red, at) => at % 4 === 0 && red - (data[at + 1] ?? 0) > 128);
  });
}
