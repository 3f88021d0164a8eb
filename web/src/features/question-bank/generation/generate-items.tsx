/** Asks for questions about some materials. */
import { useParams, useRouter, useSearch } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded, Paged } from "../../../app/frame/loaded.tsx";
import { useCommand, usePages, useRead } from "../../../client/data.ts";
import { IfOpen } from "../../../shared/course/if-open.tsx";
import { Button } from "../../../ui/button.tsx";
import { PageHead } from "../../../ui/elements.tsx";
import { Checkbox } from "../../../ui/forms/choices.tsx";
import { TextField } from "../../../ui/forms/fields.tsx";
import { Form, notSent } from "../../../ui/forms/form.tsx";
import { formFor, type ValuesOf } from "../../../ui/forms/form-for.ts";
import { NumberField } from "../../../ui/forms/number-field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { ModelNotice, useHasChatModel } from "../../language-models/get-course-model.tsx";
import { MaterialPicker } from "../../materials/contents/material-picker.tsx";
import { BankPath } from "../bank/bank-path.tsx";
import { GenerationList } from "./list-generations.tsx";
import type { Generation } from "./review-draft.tsx";
import "./messages.ts";

const form = formFor("question-bank.generateItems", ["topic", "count", "usesModel"]);

export function GeneratePage() {
  const { courseId = "" } = useParams({ strict: false });
  const { like } = useSearch({ strict: false });
  const earlier = usePages("question-bank.listGenerations", { courseId });
  return (
    <>
      <PageHead
        title={text("generation.title")}
        path={<BankPath courseId={courseId} />}
        lead={<p className="soft">{text("generation.lead")}</p>}
      />
      <Paged of={earlier}>
        {(generations) => (
          <div className="generation-columns">
            <IfOpen>
              <div className="card">
                {like !== undefined && generations.some(({ generationId }) => generationId === like) ? (
                  <FormLike generationId={like} />
                ) : (
                  <GenerateForm courseId={courseId} />
                )}
              </div>
            </IfOpen>
            {generations.length > 0 && <GenerationList courseId={courseId} generations={generations} />}
          </div>
        )}
      </Paged>
    </>
  );
}

/** Starts from the materials and the topic of an earlier generation. */
function FormLike({ generationId }: { readonly generationId: string }) {
  const found = useRead("question-bank.getGeneration", { generationId });
  return <Loaded of={found}>{(like) => <GenerateForm courseId={like.courseId} like={like} />}</Loaded>;
}

function GenerateForm({ courseId, like }: { readonly courseId: string; readonly like?: Generation }) {
  const { history } = useRouter();
  const { run } = useCommand("question-bank.generateItems");
  const hasModel = useHasChatModel(courseId, "questions");
  const [materialIds, setMaterialIds] = useState(like?.materialIds ?? []);
  const [wantsModel, setWantsModel] = useState(true);
  const [wasSent, setSent] = useState(false);

  async function generate(values: ValuesOf<typeof form>) {
    setSent(true);
    if (materialIds.length === 0) return notSent;
    const { generationId } = await run({ courseId, materialIds, usesModel: false, ...values });
    return history.push(`/courses/${courseId}/question-bank/generate/${generationId}`);
  }

  return (
    <Form form={form} draft={`generate-items:${courseId}`} onSubmit={generate}>
      {({ isPending }) => (
        <>
          <MaterialPicker courseId={courseId} value={materialIds} onChange={setMaterialIds} />
          <TextField
            {...form.field("topic")}
            isRequired={false}
            label={text("generation.topic")}
            hint={text("generation.topicHint")}
            defaultValue={like?.topic ?? ""}
          />
          <NumberField {...form.field("count")} label={text("generation.count")} defaultValue="10" />
          {hasModel && (
            <Checkbox {...form.field("usesModel")} isSelected={wantsModel} onChange={setWantsModel}>
              {text("generation.usesModel")}
            </Checkbox>
          )}
          {wantsModel ? (
            <ModelNotice courseId={courseId} ability="questions" without={text("generation.withoutModel")} />
          ) : (
            <p className="soft">{text("generation.withoutModel")}</p>
          )}
          {wasSent && materialIds.length === 0 && (
            <Notice tone="danger" title={text("generation.chooseMaterial")} />
          )}
          <div>
            <Button type="submit" look="primary" isPending={isPending}>
              {text("generation.title")}
            </Button>
          </div>
        </>
      )}
    </Form>
  );
}
