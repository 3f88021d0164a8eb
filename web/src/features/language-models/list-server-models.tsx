/** The choice among the models that a key can use. */
import { useEffect, useEffectEvent } from "react";
import { CallError } from "../../client/client.ts";
import type { StreamChunk } from "../../client/contract.ts";
import { useStream } from "../../client/stream.ts";
import { Select } from "../../ui/forms/choices.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor } from "../../ui/forms/form-for.ts";
import { ErrorNotice, Notice } from "../../ui/notice.tsx";
import { useSettled } from "../../ui/settled.ts";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import { suggestedModel } from "./suggested-model.ts";

const form = formFor("language-models.setServer", ["name"]);

export type ChosenModel = Pick<StreamChunk<"language-models.listServerModels">["model"], "name" | "prices">;

interface ProviderModelsProps {
  /** Give the component a new `key` when this changes, so that an API key never goes to another provider. */
  readonly url: string;
  /** As typed. Empty uses the saved one, if there is one. */
  readonly apiKey: string;
  readonly hasSavedKey: boolean;
  readonly name: string;
  readonly onChoose: (model: ChosenModel) => void;
}

/** Asks for the list as soon as there is a key, and suggests a model. If that fails, the name can be typed. */
export function ProviderModels({ url, apiKey, hasSavedKey, name, onChoose }: ProviderModelsProps) {
  const { state, chunks, error, start } = useStream("language-models.listServerModels");
  const key = useSettled(apiKey, 500);
  const load = useEffectEvent((typed: string) => {
    if (typed !== "" || hasSavedKey) start({ url, ...(typed !== "" && { apiKey: typed }) });
  });
  useEffect(() => load(key), [key]);
  const suggest = useEffectEvent(() => {
    const suggested = suggestedModel(chunks.map(({ model }) => model));
    if (name === "" && suggested !== undefined) onChoose(suggested);
  });
  useEffect(() => {
    if (state === "done") suggest();
  }, [state]);
  if (state === "idle" || state === "running")
    return (
      <p className="soft" role="status">
        {text(state === "idle" ? "language-models.list.needsKey" : "language-models.list.loading")}
      </p>
    );
  const models = chunks.map(({ model }) => model);
  if (models.length === 0) {
    const problem = error instanceof CallError ? error.problems[0] : undefined;
    return (
      <>
        {problem === undefined ? (
          <ErrorNotice error={error} />
        ) : (
          <Notice tone="danger" title={problem.message} />
        )}
        <ModelNameField value={name} onChange={(typed) => onChoose({ name: typed, prices: null })} />
      </>
    );
  }
  const names = [
    ...new Set([name, ...models.filter(({ isRetired }) => !isRetired).map((model) => model.name)]),
  ];
  const isRetired = models.some((model) => model.name === name && model.isRetired);
  return (
    <>
      <Select
        {...form.field("name")}
        label={text("language-models.list.label")}
        options={names.map((value) => ({
          value,
          label: value === "" ? text("language-models.list.choose") : value,
        }))}
        value={name}
        onChange={(chosen) =>
          onChoose(models.find((model) => model.name === chosen) ?? { name: chosen, prices: null })
        }
      />
      {isRetired && <Notice tone="warm" title={text("language-models.list.retired")} />}
    </>
  );
}

export function ModelNameField(field: { readonly value: string; readonly onChange: (name: string) => void }) {
  return (
    <TextField {...form.field("name")} {...field} label={text("language-models.name")} autoComplete="off" />
  );
}
