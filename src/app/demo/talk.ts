/** The demo school's announcements and class questions. */
import type { PersonKey } from "./school.ts";

interface DemoAnnouncement {
  readonly by: PersonKey;
  readonly title: string;
  readonly body: string;
  readonly pinned?: boolean;
  /** An attached file from the demo's content. */
  readonly file?: string;
  /** Days until it's posted. By default, it's posted now. */
  readonly inDays?: number;
  readonly readBy: readonly PersonKey[];
}

interface DemoTalk {
  readonly by: PersonKey;
  readonly title: string;
  readonly body: string;
  /** The text before it was edited. */
  readonly before?: string;
  readonly forClass?: boolean;
  readonly anonymous?: boolean;
  readonly sameAs?: readonly PersonKey[];
  readonly replies?: readonly {
    readonly by: PersonKey;
    readonly body: string;
    /** The person who marked it as correct. */
    readonly endorsedBy?: PersonKey;
  }[];
  readonly followUp?: string;
}

/** By course code. */
export const announcements: Readonly<Record<string, readonly DemoAnnouncement[]>> = {
  "SKY-101": [
    {
      by: "ines",
      title: "How this course works",
      body: "Each week has **something to read**, **something to measure** and a lecture on Monday. Keep a log of what you see, even if it's only clouds.\n\nIf you have a question while reading, ask it right there: every page has a button for it.",
      pinned: true,
      readBy: ["mira", "jonas", "amina", "lena"],
    },
    {
      by: "tomas",
      title: "What to bring on Monday",
      body: "If the sky is clear, we'll go outside. Bring a stick about a meter long, a tape measure and something to write on. The log sheet is attached.",
      file: "sky/03-keeping-an-observation-log.md",
      readBy: ["jonas", "lena"],
    },
    {
      by: "ines",
      title: "A guest from the observatory",
      body: "Dr. Okafor will show us how she measures the speed of a star. This lecture is in the main hall.",
      inDays: 5,
      readBy: [],
    },
  ],
  "DATA-110": [
    {
      by: "tomas",
      title: "Your own week as a data set",
      body: "Start collecting now: twenty numbers take longer than you think.",
      readBy: ["yuki"],
    },
  ],
};

export const classThreads: Readonly<Record<string, readonly DemoTalk[]>> = {
  "SKY-101": [
    {
      by: "amina",
      title: "Do red stars die soon?",
      before: "Are red stars dying?",
      body: "If red means cool, is a red star about to go out? In the picture on page 2, Betelgeuse is red and old, but so are the small stars next to it.",
      forClass: true,
      sameAs: ["mira"],
    },
    {
      by: "jonas",
      title: "Does the stick have to stand upright?",
      body: "Mine leaned a little. Does that change the angle, or only make the shadow longer?",
      forClass: true,
      anonymous: true,
      replies: [
        {
          by: "lena",
          body: "It changes the angle: if the stick leans one degree toward the sun, your angle is one degree too small. We hung a stone on a string next to ours.",
          endorsedBy: "tomas",
        },
      ],
      followUp: "What if it leans to the side, at a right angle to the sun?",
    },
  ],
};

/** A draft course, which only the people who teach it can see. */
export const draftCourse = {
  by: "ines",
  code: "SKY-201",
  title: "Light From Far Away",
  summary: "What a spectrum tells us, from a desk lamp to a galaxy. Continues Measuring the Sky.",
  modules: ["A lamp and a grating", "Lines in starlight", "Lines that move"],
  welcome: {
    title: "Welcome back",
    body: "We'll start with a lamp and a grating, and end with a galaxy.",
  },
} as const satisfies { readonly by: PersonKey } & Record<string, unknown>;
