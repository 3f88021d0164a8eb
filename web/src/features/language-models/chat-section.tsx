/** The school's chat model with its test, and the ways to get one. */
import { useState } from "react";
import { useRead } from "../../client/data.ts";
import { Button } from "../../ui/button.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import { numberText } from "./amounts.ts";
import { AnswerSample } from "./answer-sample.tsx";
import { FoundServers } from "./find-servers.tsx";
import { ModelTest } from "./get-test.tsx";
import { Downloads, OpenModels } from "./list-models.tsx";
import { MeasureModel } from "./measure-model.tsx";
import "./messages.ts";
import { firstProvider } from "./providers.tsx";
import { ReadNewPages } from "./read-new-pages.tsx";
import { RemoveServerButton, ServerCard } from "./server-card.tsx";
import { AdapterButton } from "./set-adapter.tsx";
import { ServerDialog, type ServerStart, type Settings } from "./set-server.tsx";

export function ChatSection({ settings: { servers, rules, pagesCost } }: { readonly settings: Settings }) {
  const test = useRead("language-models.getTest", {}).data;
  const models = useRead("language-models.listModels", { kind: "chat" }).data?.models;
  const downloaded = models?.find(({ state }) => state === "in_use");
  const adapter = downloaded?.adapter ?? null;
  const saved = servers.find(({ kind }) => kind === "chat");
  const [editing, setEditing] = useState<ServerStart | null>(null);
  const ownDetail =
    adapter === null
      ? text(downloaded === undefined ? "language-models.fromSettings" : "language-models.open.running")
      : text("language-models.adapter.with", { name: adapter.fileName });
  const name = test?.model ?? null;
  const hasPassed = (wanted: string) =>
    test?.trials.some(({ ability, outcome }) => ability === wanted && outcome === "passed");
  return (
    <>
      <AnswerSample key={name} model={name} />
      {test !== undefined && name !== null && (
        <section className="section" aria-labelledby="chat-server">
          <h2 id="chat-server">{text("language-models.chat.title")}</h2>
          <ServerCard
            name={name}
            detail={saved?.url ?? ownDetail}
            isHosted={saved?.isHosted === true}
            rules={rules}
            actions={
              <>
                {saved !== undefined && (
                  <Button onPress={() => setEditing(saved)}>{text("language-models.chat.change")}</Button>
                )}
                {downloaded !== undefined && <AdapterButton model={downloaded} />}
                {(saved ?? downloaded) !== undefined && (
                  <RemoveServerButton kind="chat" name={name} hasKey={saved?.hasKey === true} />
                )}
              </>
            }
          >
            {saved?.isHosted === true && saved.inputPrice + saved.outputPrice === 0 && (
              <Notice tone="warm" title={text("language-models.unpriced")} />
            )}
            {test.window?.source === "assumed" && test.state === "done" && downloaded === undefined && (
              <Notice
                tone="warm"
                title={text("language-models.window.assumed", { tokens: numberText(test.window.tokens) })}
              >
                {saved !== undefined && <p>{text("language-models.window.enter")}</p>}
              </Notice>
            )}
            {saved?.seesImages && hasPassed("read_pages") && (
              <ReadNewPages rules={rules} pagesCost={pagesCost} />
            )}
            {adapter !== null && <Downloads downloads={adapter.downloads} bytes={adapter.bytes} />}
            <ModelTest test={test} isOnServer={saved !== undefined} />
          </ServerCard>
        </section>
      )}
      {hasPassed("explain") && <MeasureModel key={`measure ${name}`} currency={rules.currency} />}
      <section className="section" aria-labelledby="other-models">
        <h2 id="other-models">{text("language-models.other.title")}</h2>
        <p className="soft prose">{text("language-models.other.lead")}</p>
        <div className="row">
          <Button
            look={name === null ? "primary" : "plain"}
            onPress={() => setEditing({ kind: "chat", url: firstProvider.url })}
          >
            {text("language-models.other.hosted")}
          </Button>
          <Button onPress={() => setEditing({ kind: "chat" })}>{text("language-models.other.own")}</Button>
        </div>
        <FoundServers saved={saved} onChoose={setEditing} />
      </section>
      <section className="section" aria-labelledby="open-models">
        <h2 id="open-models">{text("language-models.open.title")}</h2>
        <p className="soft prose">{text("language-models.open.small")}</p>
        <OpenModels kind="chat" replaces={saved} />
      </section>
      {editing !== null && (
        <ServerDialog
          start={editing}
          saved={saved}
          currency={rules.currency}
          onClose={() => setEditing(null)}
        />
      )}
    </>
  );
}
