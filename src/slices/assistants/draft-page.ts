import { z } from "zod";
import { withoutHidden } from "#base/folding.ts";
import { pathField } from "#contributions/subject.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { placeAddress } from "#shared/place-address.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { addingRefusals, addPage, materialSubject, pageTextLengthMax } from "#slices/materials/api.ts";
import type { IndexedPassage } from "#slices/search/api.ts";
import { citedPassages, passageIdsField, passageRefusals, requireOwnAddresses } from "./cited-passages.ts";
import { operation } from "./operation.ts";

const Section = z
  .strictObject({
    text: z
      .string()
      .min(1)
      .max(5_000)
      .meta({ description: "Markdown, with its heading. Links to its passages are added." }),
    passageIds: passageIdsField.min(1),
  })
  .meta({ id: "DraftedSection" });

/** The page is unpublished, and in no module. */
export const draftPage = operation({
  name: "assistants.draftPage",
  summary:
    "Drafts a page from passages of the materials. Students can't see it until an instructor publishes it.",
  kind: "command",
  forAssistants: true,
  input: z.strictObject({
    courseId: courseIdField,
    title: lineField(150, "The title of the page."),
    sections: z.array(Section).min(1).max(20),
  }),
  output: z.object({ materialId: z.string(), path: pathField }),
  policy: isCourseStaff,
  refusals: { ...addingRefusals, ...passageRefusals },
  async prepare(context) {
    const { courseId, sections } = context.input;
    const parts = (await citedPassages(context, "sections", sections)).map((section, at) => {
      const text = withoutHidden(section.text);
      requireOwnAddresses(`sections.${at}.text`, text, section.passages);
      return `${text}\n\n(${[...new Set(section.passages.map((each) => linkTo(courseId, each)))].join("; ")})`;
    });
    const text = parts.join("\n\n");
    if (text.length > pageTextLengthMax)
      throw invalidField("sections", "This page is too long. Make two of it.");
    return text;
  },
  async handle(context) {
    const { courseId, title } = context.input;
    const materialId = await addPage(context, {
      courseId,
      title,
      moduleId: null,
      published: false,
      quotesStudents: false,
      image: null,
      text: () => context.facts,
    });
    return { materialId, path: materialSubject.path({ courseId, id: materialId }) };
  },
});

function linkTo(courseId: string, { sourceId, title, heading, place }: IndexedPassage): string {
  const label = [...new Set([title, heading.split(" › ").at(-1)])].filter(Boolean).join(" › ");
  return `[${label.replaceAll(/[\\[\]]/g, "\\$&")}](${placeAddress(materialSubject.path({ courseId, id: sourceId }), place)})`;
}
