/** Which materials give topics and cards, and drafts for all topics. */

import { useState } from "react";
import { runCommand, useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { hasStopped, JobProgress } from "../../../shared/job.tsx";
import { PlaceLink } from "../../../shared/links/place-link.tsx";
import { Button } from "../../../ui/button.tsx";
import { Folded } from "../../../ui/folded.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { limitOf } from "../../../ui/forms/form-for.ts";
import { text } from "../../../ui/text.ts";
import { reasonOf, toast } from "../../../ui/toast.tsx";

export function MaterialRoles() {
  const { courseId } = useCourse();
  const materials = useRead("skills.listMaterialRoles", { courseId }).data?.materials ?? [];
  const count = materials.filter(({ isOrganizational }) => isOrganizational).length;
  const set = (materialId: string, isOrganizational: boolean) =>
    void runCommand("skills.setMaterialRole", { courseId, materialId, isOrganizational }).catch(
      (error: unknown) => toast(reasonOf(error)),
    );
  if (materials.length === 0) return null;
  return (
    <Folded id="organizational" title={text("guide.organizational", { number: count })}>
      <fieldset className="bare">
        <legend className="field-hint">{text("guide.organizationalHint")}</legend>
        {materials.map(({ materialId, title, isOrganizational }) => (
          <Checkbox key={materialId} isSelected={isOrganizational} onChange={(is) => set(materialId, is)}>
            {title}
          </Checkbox>
        ))}
      </fieldset>
    </Folded>
  );
}

/** The most that one set of drafts can have. */
const questionsMax = 50;
const questionsPerTopic = 2;

/** Drafts for all topics. With a chat model, this is one button. Without one, it shows what to ask an AI assistant. */
export function DraftAll({ topicCount }: { readonly topicCount: number }) {
  const { courseId } = useCourse();
  const model = useRead("language-models.getCourseModel", { courseId, ability: "questions" }).data;
  const materials = useRead("skills.listMaterialRoles", { courseId }).data?.materials ?? [];
  const job = useRead("practice.listCardDrafts", { courseId }).data?.job ?? null;
  const [generationId, setGenerationId] = useState<string | null>(null);

  async function draft() {
    await runCommand("practice.draftTopics", { courseId });
    const materialIds = materials.flatMap(({ materialId, isOrganizational }) =>
      isOrganizational ? [] : materialId,
    );
    const wanted = {
      courseId,
      materialIds: materialIds.slice(0, limitOf("question-bank.generateItems", "materialIds")),
      count: Math.min(questionsMax, questionsPerTopic * topicCount),
    };
    setGenerationId((await runCommand("question-bank.generateItems", wanted)).generationId);
  }

  if (model === undefined || topicCount === 0) return null;
  if (model.reason !== null) return <p className="faint prose">{text("guide.askAssistant")}</p>;
  return (
    <div className="stack-tight">
      {job !== null && <JobProgress job={job} label={text("guide.drafting")} />}
      <div className="row">
        {(job === null || hasStopped(job)) && (
          <Button icon="tutor" onPress={() => void draft().catch((error: unknown) => toast(reasonOf(error)))}>
            {text("guide.draftAll")}
          </Button>
        )}
        {generationId !== null && (
          <PlaceLink href={`/courses/${courseId}/question-bank/generate/${generationId}`}>
            {text("guide.draftedQuestions")}
          </PlaceLink>
        )}
      </div>
    </div>
  );
}
