/** Items for tests. */
import type { ItemContentInput, ItemType } from "./item/content.ts";

/** Options with the ids a, b, c and d, from their texts and credits. */
const options = (credits: Record<string, number>) =>
  Object.entries(credits).map(([text, credit], at) => ({ id: "abcd".charAt(at), text, credit }));
const at = (x: number, y: number) => ({ x, y });

/** One of each type. The hotspot shows this image. */
export function exampleItems(imageId: string) {
  return {
    single_choice: {
      type: "single_choice",
      text: "Which planet is the **hottest**?",
      options: options({ Venus: 1, Mercury: 0.5, Neptune: -0.25 }),
      feedback: "Its thick air traps the heat.",
      hints: ["It isn't the one nearest to the Sun."],
    },
    multiple_choice: {
      type: "multiple_choice",
      text: "Which planets have rings?",
      options: options({ Saturn: 0.5, Uranus: 0.5, Mars: -1 }),
    },
    true_false: {
      type: "true_false",
      text: "The Sun is a star.",
      options: [
        { id: "true", text: "True", credit: 1 },
        { id: "false", text: "False" },
      ],
    },
    short_text: {
      type: "short_text",
      text: "Name the North Star.",
      answers: [{ text: "Polaris" }],
      typos: 1,
    },
    numeric: {
      type: "numeric",
      text: "A probe flies at {{v}} km/s. How far does it get in {{t}} s?",
      parameters: [
        { name: "v", step: 0.1 },
        { name: "t", kind: "list", values: [20, 30, 45] },
      ],
      numbers: [{ value: "v * t", match: "relative", tolerance: 1 }],
      units: [{ name: "km" }, { name: "m", multiplier: 1_000 }],
    },
    matching: {
      type: "matching",
      text: "Match each moon to its planet.",
      prompts: [
        { id: "a", text: "Titan", optionId: "a" },
        { id: "b", text: "Phobos", optionId: "b" },
      ],
      options: options({ Saturn: 0, Mars: 0, Venus: 0 }),
    },
    ordering: {
      type: "ordering",
      text: "Order the planets, starting at the Sun.",
      options: options({ Mercury: 0, Venus: 0, Earth: 0, Mars: 0 }),
    },
    gap_text: {
      type: "gap_text",
      text: "The [[1]] needs [[2]] days to orbit the [[3]].",
      gaps: [
        { id: "1", kind: "text", answers: [{ text: "Moon" }] },
        { id: "2", kind: "number", weight: 2, numbers: [{ value: "27", tolerance: 0.5 }] },
        { id: "3", kind: "dropdown", options: options({ Earth: 1, Sun: 0 }) },
      ],
    },
    hotspot: {
      type: "hotspot",
      text: "Point at Betelgeuse.",
      image: `![Orion](image:${imageId})`,
      regions: [
        { id: "a", shape: "ellipse", points: [at(0.2, 0.1), at(0.4, 0.3)], label: "Shoulder" },
        {
          id: "b",
          shape: "polygon",
          points: [at(0.5, 0.4), at(0.6, 0.6), at(0.4, 0.6)],
          label: "Belt",
          credit: 0.25,
        },
        { id: "c", shape: "rectangle", points: [at(0.6, 0.7), at(0.8, 0.9)], label: "Foot", credit: 0 },
      ],
    },
    essay: {
      type: "essay",
      text: "Why are there seasons?",
      modelAnswer: "Because of the tilt of the Earth's axis.",
      rubric: [
        {
          title: "Names the tilt",
          levels: [
            { title: "No", points: 0 },
            { title: "Yes", points: 2 },
          ],
        },
      ],
    },
    file_upload: { type: "file_upload", text: "Upload your sketch of the Moon.", extensions: ["pdf", "png"] },
    math: {
      type: "math",
      text: "An orbit has the radius $r$ and takes the time $T$. How fast is the planet?",
      answers: [{ text: "2 pi r / T" }],
    },
    steps: {
      type: "steps",
      text: "A stone is at the height $20t - 5t^2$. When does it land?",
      gaps: [
        {
          id: "1",
          kind: "math",
          prompt: "Factor the height.",
          answers: [{ text: "5t(4 - t)", form: "factored" }],
        },
        {
          id: "2",
          kind: "number",
          prompt: "When is it 0 again?",
          hint: "Look at the second factor.",
          numbers: [{ value: "4" }],
        },
      ],
    },
  } satisfies Record<ItemType, ItemContentInput>;
}
