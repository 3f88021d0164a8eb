/** A finished slide deck for the demo, and one that is still an outline. */
import type { JsonObject } from "#base/json.ts";
import type { DemoCourse } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

const points = (...texts: string[]) => texts.map((text) => ({ text }));

const slides: readonly JsonObject[] = [
  {
    title: "Why stars twinkle",
    bullets: {
      points: points(
        "Starlight passes through moving air on its way to us",
        "Warm and cold air bend it by different amounts",
        "Stars near the horizon twinkle most",
      ),
    },
    notes: "Ask who has seen the air shimmer over a hot road.",
  },
  {
    title: "Star or planet?",
    columns: {
      first: {
        heading: "A star",
        points: points("Twinkles", "Makes its own light", "Stays in its constellation"),
      },
      second: {
        heading: "A planet",
        points: points("Shines steadily", "Reflects sunlight", "Moves from week to week"),
      },
    },
  },
  {
    title: "How far away are the bright stars?",
    chart: {
      type: "bar",
      categories: ["Sirius", "Procyon", "Altair", "Vega", "Arcturus"],
      series: [{ name: "Light-years", values: [8.6, 11.5, 16.7, 25, 36.7] }],
    },
  },
  {
    title: "Check yourself",
    quiz: {
      question: "A bright light in the evening sky doesn't flicker. What is it most likely?",
      options: ["A star", "A galaxy", "A planet", "A meteor"],
      answer: 2,
      explanation: "A planet is a tiny disk, so the flicker evens out.",
    },
  },
];

const outline = `What a prism shows
- White light is a mix of colors
- Blue bends more than red
Color and temperature
- Hot stars look blue
- Cool stars look red`;

/** Adds ready-made slides. Generating them from the materials would make the first start wait until every file is read. */
export async function seedDecks(
  { call }: DemoCalls,
  { code, instructor }: DemoCourse,
  courseId: string,
): Promise<void> {
  if (code !== "SKY-101") return;
  await call(instructor, "slides.createDeck", { courseId, title: "The colors of stars", outline });
  const { deckId } = await call<{ deckId: string }>(instructor, "slides.createDeck", {
    courseId,
    title: "Stars and planets",
  });
  await call(instructor, "slides.writeSlides", { deckId, version: 1 });
  for (const slide of slides) await call(instructor, "slides.addSlide", { deckId, slide });
}
