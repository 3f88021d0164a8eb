/** The model with which search and the tutor understand meaning, and the ways to get another one. */
import { useState } from "react";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import { OpenModels } from "./list-models.tsx";
import "./messages.ts";
import { RemoveServerButton } from "./server-card.tsx";
import { ServerDialog, type Settings } from "./set-server.tsx";

export function EmbeddingSection({ settings: { servers, rules } }: { readonly settings: Settings }) {
  const saved = servers.find(({ kind }) => kind === "embedding");
  const models = useRead("language-models.listModels", { kind: "embedding" }).data?.models;
  const chosen = saved?.name ?? models?.find(({ state }) => state === "in_use")?.title;
  const index = useRead("search.getIndexState", {}).data;
  const [isEditing, setEditing] = useState(false);
  const [isChoosing, setChoosing] = useState(false);
  const isDownloading = models?.some(({ state }) => state === "downloading") === true;
  const isOff = index?.model === null && chosen === undefined;
  return (
    <section className="section" aria-labelledby="embedding-model">
      <h2 id="embedding-model">{text("language-models.embedding.title")}</h2>
      <p className="soft prose">
        {text(isOff ? "language-models.embedding.off" : "language-models.embedding.lead")}
      </p>
      {!isOff && (
        <div className="card stack">
          <div className="row row-apart">
            <div className="stack-tight model-text">
              <p className="item-title">{chosen ?? text("language-models.embedding.default")}</p>
              <p className="soft">
                {saved?.url ?? (chosen === undefined ? index?.model : text("language-models.open.running"))}
              </p>
            </div>
            <div className="row">
              <Button aria-expanded={isChoosing} onPress={() => setChoosing(!isChoosing)}>
                {text("language-models.embedding.choose")}
              </Button>
              {chosen !== undefined && (
                <RemoveServerButton kind="embedding" name={chosen} hasKey={saved?.hasKey === true} />
              )}
            </div>
          </div>
          {index?.modelProblem && (
            <Notice tone="warm" title={text("language-models.embedding.wordsOnly")}>
              <p>{index.modelProblem}</p>
            </Notice>
          )}
          {index?.modelProblem === null && index.entriesWithoutVector > 0 && (
            <ProgressBar
              label={text("language-models.embedding.indexing")}
              percent={100 * (1 - index.entriesWithoutVector / index.entries)}
            />
          )}
        </div>
      )}
      {(isChoosing || isDownloading) && (
        <>
          <OpenModels kind="embedding" replaces={saved} />
          <div>
            <Button onPress={() => setEditing(true)}>
              {text(
                saved === undefined
                  ? "language-models.embedding.addServer"
                  : "language-models.embedding.editServer",
              )}
            </Button>
          </div>
        </>
      )}
      {isEditing && (
        <ServerDialog
          start={saved ?? { kind: "embedding" }}
          saved={saved}
          currency={rules.currency}
          onClose={() => setEditing(false)}
        />
      )}
    </section>
  );
}
