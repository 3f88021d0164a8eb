/** Who tries to find out what. */
import type { Pair } from "./pair.ts";
import { assignedSecrets } from "./secrets/assigned.ts";
import { autograderSecrets } from "./secrets/autograders.ts";
import { examSecrets, roomSecrets } from "./secrets/exam.ts";
import { fileSecrets } from "./secrets/files.ts";
import { paperSecrets } from "./secrets/papers.ts";
import { participationSecrets } from "./secrets/participation.ts";
import { personalSecrets } from "./secrets/personal.ts";
import { reviewSecrets } from "./secrets/reviews.ts";
import { otherSectionSecrets, sectionSecrets } from "./secrets/sections.ts";
import { talkSecrets } from "./secrets/talk.ts";
import { teachingSecrets } from "./secrets/teaching.ts";
import { workSecrets } from "./secrets/work.ts";

const all = {
  secrets: [
    ...talkSecrets,
    ...workSecrets,
    ...reviewSecrets,
    ...teachingSecrets,
    ...assignedSecrets,
    ...sectionSecrets,
    ...participationSecrets,
    // One of them mutes `friend`, so those that follow can't use that person.
    ...personalSecrets,
    ...paperSecrets,
    ...autograderSecrets,
  ],
  variesTexts: true,
};
const inExam = { isInExam: true, variesTexts: false, acts: true } as const;
const withFiles = { ...all, secrets: [...all.secrets, ...fileSecrets] };

/** These schools differ in everything, so the test must find differences on every channel. */
export const control: Pair = { ...withFiles, variesAll: true, spies: ["admin", "student"] };

export const pairs: Readonly<Record<string, Pair>> = {
  "a student": { ...withFiles, spies: ["student"] },
  "a classmate": { ...all, spies: ["classmate"] },
  "a student in an exam": { ...inExam, secrets: examSecrets, spies: ["student"] },
  "the browser of an exam in a room": {
    ...inExam,
    secrets: roomSecrets,
    spies: ["exam browser"],
    accomplice: "student",
  },
  "a second sign-in during an exam in a room": {
    ...inExam,
    secrets: roomSecrets,
    spies: ["student"],
    accomplice: "exam browser",
  },
  "a parent": { ...all, spies: ["parent"] },
  "an observer of the course": { ...all, spies: ["observer", "as student"] },
  "an outsider": { ...all, spies: ["former", "colleague", "nobody"] },
  "a teaching assistant": { ...all, spies: ["assistant"] },
  "a limited assistant": {
    secrets: otherSectionSecrets,
    variesTexts: false,
    spies: ["assistant"],
    acts: true,
  },
  "an instructor": { ...all, spies: ["teacher"], views: [["courses.viewAsStudent", "student"]] },
  "an admin": {
    ...all,
    // An admin's export of a person has their drafts, which no page shows to others.
    variesTexts: false,
    spies: ["admin"],
    views: [
      ["identity.viewAs", "student"],
      ["identity.viewAs", "teacher"],
    ],
  },
};
