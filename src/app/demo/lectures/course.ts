/** The data of the demo course that is taught with lecture slides. Its files and their sources are in `content/motion`. */
import type { DemoCourse } from "../school.ts";

const lectures = [
  ["1-describing-motion", "Describing motion", "Lecture 1", "Motion"],
  ["2-newtons-laws", "Newton’s laws", "Lecture 2", "Forces"],
  ["3-energy", "Work and energy", "Lecture 3", "Energy"],
] as const;

const labReport = "Bouncing ball";

export const lectureCourse: DemoCourse = {
  code: "PHY-120",
  title: "Forces and Motion",
  summary:
    "Why things move as they do, from a braking tram to the Moon. With lectures, labs and an exam on paper.",
  lectureHour: 15,
  instructor: "ines",
  students: ["mira", "jonas", "amina", "yuki", "lena"],
  modules: [
    { title: "Motion", published: true },
    { title: "Forces", published: true },
    { title: "Energy", published: true, assignments: [labReport] },
  ],
  materials: lectures.map(([name, title, description, module]) => ({
    file: `motion/${name}.pdf`,
    title,
    description,
    module,
    published: true,
  })),
  assignments: [
    {
      title: labReport,
      instructions:
        "Drop a ball from three heights, and measure how high it bounces. Submit your table and the percentage that each bounce loses.",
      pointsMax: 20,
      dueInDays: 8,
      published: true,
      submissions: [],
    },
  ],
  threads: [
    {
      by: "yuki",
      material: 1,
      page: 4,
      title: "Why don't the two forces cancel?",
      body: "If they're equal and opposite, how does the rocket get anywhere?",
      answer:
        "They act on different objects: one on the gas, and one on the rocket. Only forces on the same object can cancel.",
    },
  ],
  readings: [
    { by: "mira", material: 0, page: 6, finished: true },
    { by: "amina", material: 0, page: 6, finished: true },
    { by: "amina", material: 1, page: 6, finished: true },
    { by: "yuki", material: 1, page: 4, finished: false },
  ],
};

/** What the instructor adds to the problem sheet, for each part and each problem without parts. */
export const sheetAnswers = [
  { answer: "0.5 m/s²", hint: "How much velocity does the train gain in each second?" },
  { answer: "400 m", hint: "Sketch the velocity against time. What is the area under it?" },
  { answer: "80 m", hint: "The stone starts from rest, and its acceleration is constant." },
  { answer: "45 N", hint: "Draw both forces. Which way does each point?" },
  { answer: "3 m/s²", hint: "Use the net force in the second law." },
  { answer: "6 m/s", hint: "Compare her energy at the top and at the bottom. You don't need her mass." },
];

export const categories = [
  { title: "Homework", weight: 30, dropLowest: 1 },
  { title: "Labs", weight: 20 },
  { title: "Exams", weight: 50 },
];

export const letters = Object.entries({ A: 90, B: 80, C: 70, D: 60, F: 0 }).map(([letter, from]) => ({
  letter,
  from,
}));

/** Work that was graded in class. Points are in the order of `papers`, and null means excused. */
export const columns = [
  { title: "Homework 1", category: "Homework", pointsMax: 10, points: [9, 7, 10, 8, 9, 10, 6, 10] },
  { title: "Homework 2", category: "Homework", pointsMax: 10, points: [6, 8, 9.5, 9, null, 8, 7, 10] },
  { title: "Homework 3", category: "Homework", pointsMax: 10, points: [10, 5, 10, 8.5, 7, 9, 8, 9] },
  { title: "Timing a fall", category: "Labs", pointsMax: 20, points: [18, 16, 19, 17, 15, 18, 14, 20] },
];
