/** Earlier questions to the tutor and a course answer, so that the demo's insights have something to show. */
import { placeAddress } from "#shared/place-address.ts";
import { materialSubject } from "#slices/materials/api.ts";
import type { Chunk } from "#slices/tutor/pipeline/chunks.ts";
import type { DemoCourse, PersonKey } from "./school.ts";
import type { DemoCalls } from "./seed-talk.ts";

const citedFile = "sky/09-a-first-look-at-the-sky.md";
const twinkling = {
  place: "heading=3",
  heading: "Why stars twinkle",
  quote: "If a bright light in the night sky shines steadily, it is probably a planet.",
};
const parsec = {
  place: "heading=10",
  heading: "How we know the distance to a star",
  quote: "A parsec is the distance at which the parallax is one second of arc.",
};

const asked: readonly {
  readonly by: PersonKey;
  readonly question: string;
  /** Missing if the materials have no answer. */
  readonly passage?: typeof parsec;
  readonly rating?: "helpful" | "unhelpful";
  readonly comment?: string;
}[] = [
  {
    by: "jonas",
    question: "How can I tell a planet from a star?",
    passage: twinkling,
    rating: "helpful",
  },
  {
    by: "amina",
    question: "Do planets twinkle?",
    passage: twinkling,
    rating: "helpful",
  },
  { by: "jonas", question: "What is a parsec?", passage: parsec, rating: "helpful" },
  {
    by: "lena",
    question: "How do I turn an angle into parsecs?",
    passage: parsec,
    rating: "unhelpful",
    comment: "I need an example with numbers.",
  },
  { by: "amina", question: "How do I turn an angle into parsecs?", passage: parsec, rating: "unhelpful" },
  { by: "lena", question: "Which binoculars should I buy?" },
  { by: "jonas", question: "Which binoculars should I buy?" },
  { by: "amina", question: "Is a parsec a time or a distance?", passage: parsec },
  { by: "lena", question: "What is the bright light that doesn't flicker?", passage: twinkling },
];

/** Stores the turns directly. Really asking would make the first start wait until every file is read. */
export async function seedTutor(
  { kernel, call, now, idOf }: DemoCalls,
  course: DemoCourse,
  { courseId, materialIds }: { readonly courseId: string; readonly materialIds: readonly string[] },
): Promise<void> {
  const at = course.materials.findIndex(({ file }) => file === citedFile);
  const [sourceId, title] = [materialIds[at], course.materials[at]?.title];
  if (sourceId === undefined || title === undefined) return;
  const quoted = (passage: typeof parsec): Chunk[] => {
    const path = placeAddress(materialSubject.path({ courseId, id: sourceId }), passage.place, passage.quote);
    return [
      { text: `> ${passage.quote} [1]` },
      {
        citation: {
          ...passage,
          number: 1,
          role: "source",
          kind: materialSubject.kind,
          sourceId,
          title,
          path,
        },
      },
      { verdict: { outcome: "quoted", offersInstructor: false } },
    ];
  };
  const unanswered: Chunk[] = [
    { text: "The course materials don't say." },
    { verdict: { outcome: "not_in_materials", offersInstructor: true } },
  ];
  for (const { by, question, passage, rating, comment = "" } of asked) {
    const turnId = kernel.newId(now);
    await kernel.callAs({ kind: "system", name: "demo" }, "tutor.storeTurn", {
      turnId,
      conversationId: kernel.newId(now),
      isFirst: true,
      courseId,
      personId: idOf(by),
      byStudent: true,
      question,
      selection: "",
      chunks: JSON.stringify(passage === undefined ? unanswered : quoted(passage)),
      sources: [{ kind: materialSubject.kind, sourceId, version: "" }],
      durationMs: 100,
    });
    if (rating !== undefined) await call(by, "tutor.rateAnswer", { turnId, rating, comment });
  }
  await call(course.instructor, "tutor.createCourseAnswer", {
    courseId,
    question: "Can I take notes on my phone?",
    answer:
      "Please use **paper**. After one look at a bright screen, your eyes need 20 minutes to adjust again.",
  });
}
