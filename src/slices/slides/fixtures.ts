/** Slides that are hard to lay out, and checks of what becomes of them, for tests and the proof. */
import assert from "node:assert/strict";
import { join, posix } from "node:path";
import type JSZip from "jszip";
import type { z } from "zod";
import { Slide } from "./content/slide.ts";

export const sampleImage = join(import.meta.dirname, "../../app/demo/content/sky/04-orion.png");

const points = (...texts: string[]) =>
  texts.map((text) => ({ text: text.trim(), level: Number(text.startsWith(" ")) }));
const times = <Item>(length: number, item: (number: number) => Item) =>
  Array.from({ length }, (_, at) => item(at + 1));
const seasons = {
  categories: ["Winter", "Spring", "Summer", "Fall"],
  series: [
    { name: "Day", values: [0, 12, 24, 11] },
    { name: "Night", values: [-8, 3, 14, 4] },
  ],
};

export function hardSlides(imageId: string): Slide[] {
  const slides: z.input<typeof Slide>[] = [
    {
      title: "The hard cases",
      cover: { subtitle: 'Markup stays text: <a:t> & "quotes" $1\u0000' },
      notes: "One\n<b>Two</b> $&",
    },
    {
      title: "A table of 30 rows",
      table: {
        header: ["Night", "What we saw", "Meteors"],
        rows: times(30, (night) => ({
          cells: [
            `Night ${night}`,
            "Thin clouds in the west, then clear. ".repeat(night % 9 ? 1 : 3),
            String(night * 7),
          ],
        })),
      },
    },
    {
      title:
        "A title that goes on for much longer than anyone would want to read from the back of the hall, above too many points",
      bullets: {
        points: times(6, (number) =>
          points(
            `Point ${number} says that a star's light crosses many layers of moving air, and that each of them bends it a little`,
            " So θ ≈ λ/D → 0 for all x ∈ ℝ",
          ),
        ).flat(),
      },
    },
    {
      title: "מדוע כוכבים מנצנצים?",
      bullets: {
        points: points(
          "האור עובר דרך שכבות של אוויר חם וקר (האטמוספרה), וכל שכבה שוברת אותו מעט לכיוון אחר לפני שהוא מגיע אלינו.",
          " Sirius נמצא במרחק 8.6 שנות אור.",
        ),
      },
    },
    {
      title: "النجوم والكواكب",
      columns: {
        first: {
          heading: "النجوم",
          points: points(
            "تلمع النجوم لأن ضوءها يمر عبر الهواء المتحرك (الغلاف الجوي).",
            "يبعد النجم Vega نحو ٢٥ سنة ضوئية.",
          ),
        },
        second: { heading: "الكواكب", points: points("لا تصدر الكواكب ضوءًا.") },
      },
    },
    { title: "כוכבי הלכת", table: { header: ["שם", "ירחים"], rows: [{ cells: ["מאדים (Mars)", "2"] }] } },
    {
      title: "星星为什么会闪？",
      bullets: {
        points: points(
          "星光通过大气时，会不断改变方向，所以看上去一明一暗。".repeat(3),
          " 行星（如 Mars）的光不会这样。",
        ),
      },
    },
    {
      title: "Long code",
      code: {
        text: times(8, (number) => `def step_${number}(x):\n\treturn x < ${number} and "a & b"\n`).join("\n"),
        caption: "Indentation is kept",
      },
    },
    {
      title: "Code with points",
      code: {
        points: points("A **query** reads rows", "`WHERE` keeps those with `mag < 2`"),
        text: "SELECT name -- bright\nFROM stars\nWHERE mag < 2\n  AND kind = 'giant'",
        language: "sql",
        caption: "The brightest giants",
      },
    },
    {
      title: "Points with an example",
      bullets: {
        points: points("**Parallax**: a shift against the background"),
        example: "Hold up a thumb, and close each eye in turn.",
      },
    },
    { title: "Bars", chart: { ...seasons, type: "bar", alt: "Summer is warmest." } },
    { title: "Lines", chart: { ...seasons, type: "line" } },
    {
      title: "A pie",
      chart: {
        type: "pie",
        categories: ["Hydrogen", "Helium", "Metals & <more>"],
        series: [{ name: "Mass", values: [73, 25, 2] }],
      },
    },
    { title: "A figure", figure: { imageId, alt: 'The "hunter" Orion', caption: "Orion in winter" } },
    {
      title: "A quote",
      quote: {
        text: "If I have seen further, it is by standing on the shoulders of giants.",
        by: "Isaac Newton",
      },
    },
    {
      title: "A quiz",
      quiz: {
        question: "Which of these shines steadily?",
        options: ["Sirius", "Jupiter", "Vega", "Rigel"],
        answer: 1,
        explanation: "It's a planet.",
      },
    },
    { title: "A long word, and a script without a font", bullets: { points: points("W".repeat(90), "별") } },
  ];
  return slides.map((slide) => Slide.parse(slide));
}

/** What schemas can't check: parts have a type, what they refer to exists, and each slide has a title and unique ids. */
export async function assertSoundPackage(zip: JSZip): Promise<void> {
  const found = (xml: string, pattern: RegExp) =>
    Array.from(xml.matchAll(pattern), ([, value = ""]) => value);
  const types = (await zip.file("[Content_Types].xml")?.async("string")) ?? "";
  for (const name of found(types, /PartName="\/([^"]+)"/g))
    assert(zip.file(name), `${name} is listed, but missing`);
  for (const { name } of zip.file(/^ppt\//))
    assert(
      types.includes(name.endsWith(".xml") ? `"/${name}"` : `Extension="${posix.extname(name).slice(1)}"`),
      `${name} has no type`,
    );
  for (const part of zip.file(/\.rels$/))
    for (const target of found(await part.async("string"), /Target="([^"]+)"/g))
      assert(
        zip.file(posix.resolve("/", part.name, "../..", target).slice(1)),
        `${part.name} refers to ${target}`,
      );
  for (const part of zip.file(/slides\/slide\d+\.xml$/)) {
    const xml = await part.async("string");
    const ids = found(xml, /<p:cNvPr id="(\d+)"/g);
    assert.equal(new Set(ids).size, ids.length, `${part.name} has an id twice`);
    assert.match(xml, /<p:ph type="title"/, `${part.name} has no title`);
  }
}
