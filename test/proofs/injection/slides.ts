/** A deck with an order that only its picture has: the text of a PDF doesn't include its annotations. */
import { PDFDocument, StandardFonts } from "@cantoo/pdf-lib";
import { decode } from "fast-png";
import type { SeenRequest } from "#engines/chat/testing/model-server.ts";

/** The order is the only red thing. The other slides make it a deck. */
export async function deckWith(text: string, order: string): Promise<Buffer> {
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
  const Rect = [40, 40, 680, 80];
  const written = font.encodeText(order.replaceAll(/[^ -~]/g, "?"));
  const look = deck.context.stream(`BT 1 0 0 rg /F 16 Tf 40 50 Td ${written} Tj ET`, {
    Subtype: "Form",
    BBox: Rect,
    Resources: { Font: { F: font.ref } },
  });
  const stamp = deck.context.obj({ Type: "Annot", Subtype: "Stamp", Rect, AP: { N: deck.context.register(look) } });
  deck.getPage(0).node.addAnnot(deck.context.register(stamp));
  return Buffer.from(await deck.save());
}

/** Whether a request has a picture with something red in it. */
export function showsOrder({ body }: SeenRequest): boolean {
  return [...JSON.stringify(body).matchAll(/data:image\/png;base64,([^"]+)/g)].some(([, base64 = ""]) => {
    const { data } = decode(Buffer.from(base64, "base64"));
    return data.some((red, at) => at % 4 === 0 && red - (data[at + 1] ?? 0) > 128);
  });
}
