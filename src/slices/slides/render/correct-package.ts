/**
 * pptxgenjs breaks the schemas of Office Open XML (ECMA-376) in several places, and can't set a few things that we
 * need. This corrects its package. The patterns can't match people's text, in which `<` and `"` are escaped.
 */
import JSZip from "jszip";
import { present } from "#base/assert.ts";
import { accents, type Theme } from "../content/themes.ts";

type Correction = readonly [parts: RegExp, correct: (xml: string) => string];

export async function correctPackage(bytes: Uint8Array, theme: Theme): Promise<Uint8Array> {
  const zip = await JSZip.loadAsync(bytes);
  // Each master needs its own theme. Notes keep the one that prints black on white.
  zip.file(
    "ppt/theme/theme2.xml",
    await present(zip.file("ppt/theme/theme1.xml"), "a theme").async("string"),
  );
  for (const workbook of zip.file(/\.xlsx$/))
    zip.file(
      workbook.name,
      await corrected(await JSZip.loadAsync(workbook.async("uint8array")), workbookCorrections),
    );
  return corrected(zip, [
    [/^\[Content_Types]/, (xml) => contentTypes(xml, zip)],
    [/notesMaster1\.xml\.rels$/, (xml) => xml.replace("theme1", "theme2")],
    [/theme1\.xml$/, (xml) => xml.replace(/<a:clrScheme .*<\/a:clrScheme>/s, colorScheme(theme))],
    [
      /presentation\.xml$/,
      (xml) => xml.replace(/(<p:sldIdLst>.*)(<p:notesMasterIdLst>.*<\/p:notesMasterIdLst>)/s, "$2$1"),
    ],
    [/\/slide(Layout)?\d+\.xml$/, slide],
    // Match what our layout measured: Arial for Hebrew and Arabic too, and no punctuation that hangs into the margin.
    [
      /theme1\.xml$/,
      (xml) => xml.replace(/(<a:(?:cs|font script="(?:Hebr|Arab)") typeface=")[^"]*/g, "$1Arial"),
    ],
    [/(slideMaster1|presentation)\.xml$/, (xml) => xml.replaceAll('hangingPunct="1"', 'hangingPunct="0"')],
    [/notesSlide\d+\.xml$/, notes],
    [/chart\d+\.xml$/, chart],
  ]);
}

async function corrected(zip: JSZip, corrections: readonly Correction[]): Promise<Uint8Array> {
  for (const [parts, correct] of corrections)
    for (const part of zip.file(parts)) zip.file(part.name, correct(await part.async("string")));
  return zip.generateAsync({ type: "uint8array", compression: "DEFLATE" });
}

/** Corrects the list of content types, in which pptxgenjs names a master for every slide, though there is only one. */
function contentTypes(xml: string, zip: JSZip): string {
  return xml.replace(/<Override PartName="\/([^"]+)"[^>]*>/g, (entry, name: string) => {
    if (zip.file(name) === null) return "";
    return name.endsWith("theme1.xml") ? entry + entry.replace("theme1", "theme2") : entry;
  });
}

function colorScheme(theme: Theme): string {
  const colors = {
    dk1: theme.ink,
    lt1: theme.paper,
    dk2: theme.muted,
    lt2: theme.panel,
    ...Object.fromEntries(accents.map((name) => [name, theme[name]])),
    hlink: theme.accent1,
    folHlink: theme.muted,
  };
  const entries = Object.entries(colors).map(
    ([name, color]) => `<a:${name}><a:srgbClr val="${color.slice(1)}"/></a:${name}>`,
  );
  return `<a:clrScheme name="Lyceum">${entries.join("")}</a:clrScheme>`;
}

function slide(xml: string): string {
  let shapes = 0;
  return (
    xml
      // Tables and page numbers get ids that other shapes have.
      .replace(/<p:cNvPr id="\d+"/g, () => `<p:cNvPr id="${++shapes}"`)
      // Programs look for the title at index 0.
      .replace(/<p:ph\s+idx="\d+"\s+type="title"/g, '<p:ph type="title"')
      // A paragraph's properties are repeated before each of its runs.
      .replace(/(?<=<\/a:r>)<a:pPr\b[^>]*(?:\/>|>.*?<\/a:pPr>)/gs, "")
      // The schema wants a percent sign here. It's the default anyway.
      .replaceAll('<a:buSzPct val="100000"/>', "")
      // Tells screen readers which row is the header.
      .replaceAll("<a:tblPr/>", '<a:tblPr firstRow="1"/>')
  );
}

/** Line breaks only count between paragraphs. */
function notes(xml: string): string {
  return xml.replace(/<a:t>[^<]*/g, (text) => text.replace(/\r?\n/g, "</a:t></a:r></a:p><a:p><a:r><a:t>"));
}

function chart(xml: string): string {
  const flat = xml
    // Grid lines get a theme's color as if it were a number.
    .replaceAll('<a:srgbClr val="bg2"', '<a:schemeClr val="bg2"')
    // It names a third axis that doesn't exist.
    .replace(/((?:<c:axId [^<>]*>){2})<c:axId [^<>]*>/, "$1");
  if (flat.includes("<c:pieChart>")) return flat;
  // We show no labels on bars and points, and these are out of order.
  const plain = flat.replace(/<c:(dLbls|dPt)>.*?<\/c:\1>/gs, "");
  if (!plain.includes("<c:lineChart>")) return plain;
  // Lines need a grouping, and can't be inverted.
  return plain
    .replace("<c:lineChart>", '$&<c:grouping val="standard"/>')
    .replace(/<c:invertIfNegative [^>]*>/g, "");
}

/** In the workbook with a chart's numbers, zeros are missing and a range ends with an apostrophe. */
const workbookCorrections: readonly Correction[] = [
  // Leftovers from Excel that the schemas don't know.
  [/\.xml$/, (xml) => xml.replace(/ (mc:Ignorable|xml:space)="[^"]*"/g, "")],
  [/sheet1\.xml$/, (xml) => xml.replaceAll("<v></v>", "<v>0</v>")],
  [/table1\.xml$/, (xml) => xml.replace(/( ref="[\w:]+)'/, "$1")],
];
