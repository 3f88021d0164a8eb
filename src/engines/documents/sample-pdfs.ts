/** Handwritten PDFs for tests and proofs: valid ones of any size, locked ones and malicious ones. */
import { constants, deflateSync } from "node:zlib";
import { seededRandom } from "#base/random.ts";

/** A valid PDF of `pages` pages, each with `pageBytes` of content that does not compress. */
export function samplePdf(pages: number, pageBytes = 0, seed = 1): Buffer {
  const random = seededRandom(seed);
  const first = 3;
  const kids = Array.from({ length: pages }, (_, index) => `${first + index * 2} 0 R`).join(" ");
  const objects: (string | Buffer)[] = [
    "<< /Type /Catalog /Pages 2 0 R >>",
    `<< /Type /Pages /Kids [${kids}] /Count ${pages} >>`,
  ];
  for (let index = 0; index < pages; index++) {
    const content = first + index * 2 + 1;
    objects.push(
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents ${content} 0 R >>`,
      stream(
        "",
        Buffer.concat([Buffer.from("% "), noise(random.bytes(Math.min(pageBytes, 4096)), pageBytes)]),
      ),
    );
  }
  return pdfOf(objects, "");
}

/** A line of text, a gray picture that fills the page, or any drawing commands. */
export type SamplePage =
  | string
  | { readonly width: number; readonly height: number; readonly filter: string; readonly bytes: Uint8Array }
  | {
      readonly commands: Buffer;
      /** The settings that `/G gs` applies. */
      readonly state?: string;
      /** What `/P Do` draws, which is also the appearance of an annotation with the same box. */
      readonly form?: { readonly box: string; readonly commands: string; readonly isAnnotation?: boolean };
    };

export function pdfWith(...pages: readonly SamplePage[]): Buffer {
  const font = "/Font << /F << /Type /Font /Subtype /Type1 /BaseFont /Helvetica >> >>";
  const contentOf = (page: SamplePage) => {
    if (typeof page === "string")
      return [stream("", Buffer.from(`BT /F 11 Tf 50 700 Td (${page}) Tj ET`)), "null"];
    if ("commands" in page) {
      const group = `/Subtype /Form /BBox [${page.form?.box}] /Group << /S /Transparency >> /Resources << ${font} >> `;
      return [
        stream("/Filter /FlateDecode ", deflateSync(page.commands, { level: 1 })),
        page.form ? stream(group, Buffer.from(page.form.commands)) : "null",
      ];
    }
    const picture = `/Subtype /Image /Width ${page.width} /Height ${page.height} /ColorSpace /DeviceGray /BitsPerComponent 8`;
    return [
      stream("", Buffer.from("595 0 0 842 0 0 cm /P Do")),
      stream(`${picture} /Filter /${page.filter} `, page.bytes),
    ];
  };
  const objects = pages.flatMap((page, at) => {
    const { state, form } = typeof page === "object" && "commands" in page ? page : {};
    const drawn = `${5 + at * 3} 0 R`;
    const states = state ? ` /ExtGState << /G << ${state} >> >>` : "";
    const annotations = form?.isAnnotation
      ? ` /Annots [<< /Subtype /FreeText /Rect [${form.box}] /AP << /N ${drawn} >> >>]`
      : "";
    return [
      `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Contents ${4 + at * 3} 0 R
        /Resources << ${font} /XObject << /P ${drawn} >>${states} >>${annotations} >>`,
      ...contentOf(page),
    ];
  });
  const kids = pages.map((_, at) => `${3 + at * 3} 0 R`).join(" ");
  const tree = `<< /Type /Pages /Kids [${kids}] /Count ${pages.length} >>`;
  return pdfOf(["<< /Type /Catalog /Pages 2 0 R >>", tree, ...objects], "");
}

/** Text at a distance from the top left corner, or drawing commands. Each character is half as wide as its font is high. */
export type Printed = readonly [x: number, y: number, text: string, size?: number] | string;

/** For drawing commands, as `/X`. Its glyphs are as wide as the font is high. */
const largeSignsFont = `<< /Type /Font /Subtype /Type1 /BaseFont /CMEX10 /FirstChar 0 /LastChar 127 /Widths [${"1000 ".repeat(128)}] >>`;

/** A PDF that draws any characters in this order. `catalog` has more entries for it, such as labels of pages. */
export function printedPdf(pages: readonly (readonly Printed[])[], catalog = ""): Buffer {
  const texts = pages.flat().map((each) => (typeof each === "string" ? "" : each[2]));
  const special = [...new Set(texts.join("").match(/[^ -~]/g))];
  const hex = (code: number, digits: number) => code.toString(16).padStart(digits, "0");
  const codeOf = (character: string) =>
    hex(special.includes(character) ? 161 + special.indexOf(character) : character.charCodeAt(0), 2);
  const table = [...new Set(texts.join(""))].map(
    (each) => `<${codeOf(each)}> <${hex(each.charCodeAt(0), 4)}>`,
  );
  const commandsOf = (each: Printed) =>
    typeof each === "string"
      ? each
      : `BT /F ${each[3] ?? 10} Tf ${each[0]} ${842 - each[1]} Td <${[...each[2]].map(codeOf).join("")}> Tj ET`;
  const characterMap = `begincmap 1 begincodespacerange <00> <FF> endcodespacerange ${table.length} beginbfchar ${table.join(" ")} endbfchar endcmap`;
  return pdfOf(
    [
      `<< /Type /Catalog /Pages 2 0 R ${catalog} >>`,
      `<< /Type /Pages /Count ${pages.length} /Kids [${pages.map((_, at) => `${5 + 2 * at} 0 R`).join(" ")}] >>`,
      `<< /Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding /FirstChar 32 /LastChar 255 /Widths [${"500 ".repeat(224)}] /ToUnicode 4 0 R >>`,
      stream("", Buffer.from(characterMap)),
      ...pages.flatMap((page, at) => [
        `<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Resources << /Font << /F 3 0 R /X ${largeSignsFont} >> >> /Contents ${6 + 2 * at} 0 R >>`,
        stream("", Buffer.from(page.map(commandsOf).join("\n"))),
      ]),
    ],
    "",
  );
}

/** A PDF that needs a password. */
export function lockedPdf(): Buffer {
  const junk = "ab".repeat(32);
  const encrypt = `<< /Filter /Standard /V 1 /R 2 /O <${junk}> /U <${junk}> /P -4 >>`;
  const objects = ["<< /Type /Catalog /Pages 2 0 R >>", "<< /Type /Pages /Kids [] /Count 0 >>", encrypt];
  return pdfOf(objects, `/Encrypt 3 0 R /ID [<${junk}> <${junk}>]`);
}

/** A small PDF whose list of objects unpacks to `bytes`. */
export function bombPdf(bytes: number): Buffer {
  let packed = deflateSync(Buffer.alloc(bytes), { strategy: constants.Z_RLE });
  // Compressed again, so that the file stays small.
  packed = deflateSync(packed);
  const head = "%PDF-1.5\n1 0 obj\n<< /Type /Catalog /Pages 2 0 R >>\nendobj\n";
  const entries = Math.floor(bytes / 3);
  const dictionary = `/Type /XRef /W [1 1 1] /Size ${entries} /Root 1 0 R /Filter [/FlateDecode /FlateDecode] `;
  const table = Buffer.concat([
    Buffer.from("3 0 obj\n"),
    stream(dictionary, packed),
    Buffer.from("\nendobj\n"),
  ]);
  return Buffer.concat([Buffer.from(head), table, Buffer.from(`startxref\n${head.length}\n%%EOF\n`)]);
}

function pdfOf(objects: readonly (string | Buffer)[], trailer: string): Buffer {
  const parts: Buffer[] = [Buffer.from("%PDF-1.4\n%\xe2\xe3\xcf\xd3\n", "latin1")];
  let position = parts[0]?.byteLength ?? 0;
  const offsets = objects.map((object, index) => {
    const at = position;
    const part = Buffer.concat([
      Buffer.from(`${index + 1} 0 obj\n`),
      Buffer.from(object),
      Buffer.from("\nendobj\n"),
    ]);
    parts.push(part);
    position += part.byteLength;
    return at;
  });
  const size = objects.length + 1;
  const table = offsets.map((offset) => `${String(offset).padStart(10, "0")} 00000 n \n`).join("");
  parts.push(
    Buffer.from(
      `xref\n0 ${size}\n0000000000 65535 f \n${table}trailer\n<< /Size ${size} /Root 1 0 R ${trailer} >>\n` +
        `startxref\n${position}\n%%EOF\n`,
    ),
  );
  return Buffer.concat(parts);
}

function stream(dictionary: string, bytes: Uint8Array): Buffer {
  const head = `<< ${dictionary}/Length ${bytes.byteLength} >>\nstream\n`;
  return Buffer.concat([Buffer.from(head), bytes, Buffer.from("\nendstream")]);
}

/** `bytes` bytes that look random, quickly made from a few that are. They contain no line breaks. */
function noise(seed: Uint8Array, bytes: number): Buffer {
  const noisy = Buffer.alloc(bytes, seed.byteLength === 0 ? undefined : seed);
  for (let at = 0; at + 4 <= bytes; at += 4096) noisy.writeUInt32LE(Math.imul(at, 2_654_435_761) >>> 0, at);
  for (let at = 0; at < bytes; at++) noisy[at] = (noisy[at] ?? 0) | 0x80;
  return noisy;
}
