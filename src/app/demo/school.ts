/**
 * The people and courses of the demo school, only as data. `seed.ts` creates them with the same operations that people
 * use.
 */
import type { SchoolRole } from "#kernel/declare/actor.ts";

export const schoolName = "Lindenfeld School";

interface DemoPerson {
  readonly name: string;
  readonly email: string;
  readonly roles: readonly SchoolRole[];
}

export const people = {
  rowan: { name: "Rowan Achterberg", email: "rowan@lindenfeld.example", roles: ["admin"] },
  ines: { name: "Inês Carvalho", email: "ines@lindenfeld.example", roles: ["instructor"] },
  tomas: { name: "Tomáš Novák", email: "tomas@lindenfeld.example", roles: ["instructor"] },
  mira: { name: "Mira Osei", email: "mira@lindenfeld.example", roles: ["student"] },
  jonas: { name: "Jonas Weber", email: "jonas@lindenfeld.example", roles: ["student"] },
  amina: { name: "Amina Haddad", email: "amina@lindenfeld.example", roles: ["student"] },
  yuki: { name: "Yuki Tanaka", email: "yuki@lindenfeld.example", roles: ["student"] },
  kofi: { name: "Kofi Osei", email: "kofi@lindenfeld.example", roles: ["student"] },
  lena: { name: "Lena Fischer", email: "lena@lindenfeld.example", roles: ["student"] },
} as const satisfies Record<string, DemoPerson>;

export type PersonKey = keyof typeof people;

/** The accounts on the sign-in page, one of each kind. */
export const shownAccounts: readonly PersonKey[] = ["ines", "mira", "rowan"];

interface DemoMaterial {
  readonly file: string;
  readonly title: string;
  readonly description: string;
  readonly published: boolean;
  /** WebVTT captions for the video. */
  readonly captions?: { readonly file: string; readonly language: string; readonly label: string };
  /** The index of the material to read first. */
  readonly after?: number;
  /** The title of its module, if it has one. */
  readonly module?: string;
}

/** A module. Its contents are hidden while it's a draft. */
interface DemoModule {
  readonly title: string;
  readonly published: boolean;
  /** The titles of its assignments, which come after the materials. */
  readonly assignments?: readonly string[];
}

interface DemoSubmission {
  readonly by: PersonKey;
  readonly file: string;
  readonly fileName: string;
  /** How long before a past due date it arrived. Without this, it arrives now. */
  readonly hoursEarly?: number;
  /** Null if it isn't graded yet. */
  readonly grade: DemoGrade | null;
}

interface DemoGrade {
  /** By title, in the order of the rubric's criteria. */
  readonly levels: readonly { readonly level: string; readonly note?: string }[];
  readonly feedback: string;
  readonly released: boolean;
  /** On the first page. Coordinates are fractions of it, as in `AnnotationShape`. */
  readonly annotations?: readonly {
    readonly kind: "highlight" | "comment" | "drawing";
    readonly coordinates: readonly number[];
    readonly quote: string;
    readonly comment: string;
  }[];
  /** The student's regrade request, which isn't answered yet. */
  readonly regradeRequest?: string;
}

interface DemoCriterion {
  readonly title: string;
  readonly levels: readonly {
    readonly title: string;
    readonly description: string;
    readonly points: number;
  }[];
}

export interface DemoAssignment {
  readonly title: string;
  readonly instructions: string;
  readonly pointsMax: number;
  /** Days from the day when the demo is created. */
  readonly dueInDays: number;
  readonly published: boolean;
  readonly rubric?: readonly DemoCriterion[];
  readonly submissions: readonly DemoSubmission[];
}

interface DemoThread {
  readonly by: PersonKey;
  /** The index of the material that the question is about, if any. */
  readonly material?: number;
  readonly page?: number;
  readonly title: string;
  readonly body: string;
  readonly answer?: string;
}

/** How far someone has read a material. */
interface DemoReading {
  readonly by: PersonKey;
  readonly material: number;
  readonly page: number;
  readonly finished: boolean;
}

export interface DemoCourse {
  readonly code: string;
  readonly title: string;
  /** On Mondays, in UTC. */
  readonly lectureHour: number;
  readonly summary: string;
  readonly instructor: PersonKey;
  readonly assistant?: PersonKey;
  readonly students: readonly PersonKey[];
  readonly modules?: readonly DemoModule[];
  readonly materials: readonly DemoMaterial[];
  readonly links?: readonly { readonly title: string; readonly url: string; readonly module?: string }[];
  readonly assignments: readonly DemoAssignment[];
  readonly threads: readonly DemoThread[];
  readonly readings: readonly DemoReading[];
}

const measuringRubric: readonly DemoCriterion[] = [
  {
    title: "What you did",
    levels: [
      { title: "Not described", description: "", points: 0 },
      {
        title: "Incomplete",
        description: "The place, the time or the length of the stick is missing.",
        points: 4,
      },
      {
        title: "Someone could repeat it",
        description: "With a drawing and all measurements.",
        points: 8,
      },
    ],
  },
  {
    title: "What you found",
    levels: [
      { title: "No result", description: "", points: 0 },
      { title: "A slip", description: "The method is right, but a number is wrong.", points: 4 },
      { title: "Right", description: "From the angle to the circumference, with units.", points: 6 },
    ],
  },
  {
    title: "How sure you are",
    levels: [
      { title: "Not mentioned", description: "", points: 0 },
      {
        title: "Mentioned",
        description: "Mentions the weakest step, but not how much it matters.",
        points: 2,
      },
      { title: "Named", description: "The weakest step, and how much it matters.", points: 4.5 },
      { title: "Worked out", description: "Every step, in numbers.", points: 6 },
    ],
  },
];

export const courses: readonly DemoCourse[] = [
  {
    code: "SKY-101",
    title: "Measuring the Sky",
    lectureHour: 9,
    summary:
      "How far away is a star, and how can anyone know? Six weeks of measuring with sticks, shadows and light, from the size of the Earth to the speed of a star.",
    instructor: "ines",
    assistant: "tomas",
    students: ["mira", "jonas", "amina", "lena"],
    materials: [
      {
        file: "sky/01-the-size-of-the-earth.pdf",
        title: "The size of the Earth, with a stick",
        description: "Week 1. Read this before you measure.",
        published: true,
      },
      {
        file: "sky/02-light-as-a-messenger.pdf",
        title: "Light as a messenger",
        description: "Weeks 2 and 3. Brightness, color, dark lines, and lines that move.",
        published: true,
      },
      {
        file: "sky/03-keeping-an-observation-log.md",
        title: "Keeping an observation log",
        description: "One page to print and glue into your log.",
        published: false,
      },
      {
        file: "sky/08-a-shadow-through-the-day.webm",
        title: "A shadow through the day",
        description: "20 seconds. When is the shadow shortest?",
        published: true,
        captions: { file: "sky/08-a-shadow-through-the-day.en.vtt", language: "en", label: "English" },
        module: "Measuring with a stick",
      },
      {
        file: "sky/07-shadow-lengths.xlsx",
        title: "Shadow lengths of last year",
        description: "Compare them with yours.",
        published: true,
        module: "Measuring with a stick",
      },
      {
        file: "sky/05-writing-your-report.docx",
        title: "Writing your report",
        description: "What to include, and what to check before you submit.",
        published: true,
        after: 0,
        module: "Measuring with a stick",
      },
      {
        file: "sky/06-five-questions-to-a-star.pptx",
        title: "Five questions to a star",
        description: "The slides from the second lecture.",
        published: true,
        module: "Light from the stars",
      },
      {
        file: "sky/04-orion.png",
        title: "Orion",
        description:
          "The brightest stars of Orion: orange Betelgeuse at the shoulder, blue Rigel at the foot.",
        published: true,
        module: "Light from the stars",
      },
      {
        file: "sky/09-a-first-look-at-the-sky.md",
        title: "A first look at the sky",
        description: "Short answers to the questions that come up every year.",
        published: true,
        module: "Light from the stars",
      },
    ],
    modules: [
      { title: "Measuring with a stick", published: true, assignments: ["Measure the Earth"] },
      { title: "Light from the stars", published: true, assignments: ["How far is the thumb?"] },
      { title: "How fast is a star?", published: false, assignments: ["A star's speed"] },
    ],
    links: [
      {
        title: "Spectra of bright stars",
        url: "https://www.eso.org/public/images/",
        module: "How fast is a star?",
      },
    ],
    assignments: [
      {
        title: "Measure the Earth",
        instructions:
          "Measure the size of the Earth with a partner, as in chapter 1. Submit one or two pages: **what you did**, **what you found**, and **how sure you are**. Name the weakest step.\n\nA result that is far off but well explained is worth more than a close one that isn't.",
        pointsMax: 20,
        dueInDays: -3,
        published: true,
        rubric: measuringRubric,
        submissions: [
          {
            by: "mira",
            file: "work/eratosthenes-mira.pdf",
            fileName: "measuring-the-earth-mira.pdf",
            hoursEarly: 20,
            grade: {
              levels: [
                { level: "Someone could repeat it" },
                { level: "Right" },
                { level: "Named", note: "Why don't the longitudes matter much here?" },
              ],
              feedback:
                "A clear report. You worked out how much the blurred edge matters instead of just mentioning it, and the pinhole is a great idea: try it! You could explain why the longitudes don't matter much here.",
              released: true,
              annotations: [
                {
                  kind: "highlight",
                  coordinates: [0.113, 0.274, 0.445, 0.293],
                  quote: "(we differ by 0.4 degrees of longitude)",
                  comment: "Why is that small enough to ignore?",
                },
                {
                  kind: "drawing",
                  coordinates: [0.19, 0.533, 0.23, 0.531, 0.29, 0.533, 0.2, 0.537, 0.28, 0.538],
                  quote: "",
                  comment: "Within 3% of the true value.",
                },
                {
                  kind: "comment",
                  coordinates: [0.78, 0.718],
                  quote: "",
                  comment: "The pinhole is a great idea. Try it!",
                },
              ],
              regradeRequest:
                "I explained the longitudes in my first paragraph: they differ by 0.4 degrees, which moves noon by less than two minutes, and we measured for fifty. Isn't that enough?",
            },
          },
          {
            by: "jonas",
            file: "work/eratosthenes-jonas.pdf",
            fileName: "size of the earth.pdf",
            hoursEarly: 1,
            grade: {
              levels: [
                { level: "Incomplete" },
                { level: "Right" },
                { level: "Mentioned", note: "How blurred was the edge of the shadow?" },
              ],
              feedback:
                "The calculation is right. How blurred was the shadow, and what does that do to your angle? Give it a try before we talk on Monday.",
              released: false,
            },
          },
          {
            by: "amina",
            file: "work/eratosthenes-amina.pdf",
            fileName: "how-big-is-the-earth.pdf",
            grade: null,
          },
        ],
      },
      {
        title: "How far is the thumb?",
        instructions:
          "Find the distance to your own thumb by parallax. Use both eyes, a wall with marks on it, and the rule from chapter 2. Submit a drawing and your calculation.",
        pointsMax: 10,
        dueInDays: 6,
        published: true,
        submissions: [],
      },
      {
        title: "A star's speed",
        instructions: "Calculate it from a spectrum with shifted lines. You'll get the spectrum in week 4.",
        pointsMax: 15,
        dueInDays: 20,
        published: false,
        submissions: [],
      },
    ],
    readings: [
      { by: "mira", material: 0, page: 9, finished: true },
      { by: "mira", material: 1, page: 2, finished: false },
      { by: "jonas", material: 0, page: 9, finished: true },
      { by: "jonas", material: 1, page: 12, finished: true },
      { by: "amina", material: 0, page: 4, finished: false },
    ],
    threads: [
      {
        by: "jonas",
        material: 0,
        page: 2,
        title: "Why does the well have to be on the tropic?",
        body: "Couldn't we just measure both angles, as in our assignment? Then it wouldn't matter where the towns are.",
        answer:
          "Exactly. With two angles, you only need the difference. Eratosthenes had one angle and a report that the other was zero, so everything depended on that report being true.",
      },
      {
        by: "lena",
        material: 1,
        page: 2,
        title: "Is a red star always old?",
        body: "The chapter says that red means cool. I thought it meant that a star is near its end, like Betelgeuse.",
      },
    ],
  },
  {
    code: "DATA-110",
    title: "Reading Data Honestly",
    lectureHour: 12,
    summary:
      "Averages, samples and surprises: how numbers become claims, and how to tell a sound claim from a good story. No formulas beyond the square root.",
    instructor: "tomas",
    students: ["mira", "amina", "yuki"],
    materials: [
      {
        file: "data/01-what-an-average-hides.pdf",
        title: "What an average hides",
        description: "Unit 1. Mean, median, spread, and a paradox.",
        published: true,
      },
      {
        file: "data/02-samples-and-surprises.pdf",
        title: "Samples and surprises",
        description: "Unit 2. Who was asked, and how far off the result can be.",
        published: true,
      },
      {
        file: "data/03-words-we-use.md",
        title: "Words we use in this course",
        description: "This list grows during the course. Tell me what's missing.",
        published: true,
      },
    ],
    assignments: [
      {
        title: "Two summaries of one data set",
        instructions:
          "Collect at least 20 numbers from your own week. Summarize them twice, truthfully, for two readers who want different things. Then say which summary you'd put your name to.",
        pointsMax: 20,
        dueInDays: 2,
        published: true,
        submissions: [
          {
            by: "amina",
            file: "work/two-summaries-amina.pdf",
            fileName: "two-summaries.pdf",
            grade: null,
          },
        ],
      },
    ],
    readings: [],
    threads: [
      {
        by: "yuki",
        material: 0,
        page: 1,
        title: "Can a data set have two modes?",
        body: "In my numbers, 4 and 7 both appear five times.",
      },
    ],
  },
];
