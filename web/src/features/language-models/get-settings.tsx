/** The school's chat model and web search, their limits, and what they have used and sent. */
import { useState } from "react";
import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { SystemPath } from "../../shared/system-path.tsx";
import { Button } from "../../ui/button.tsx";
import { PageHead } from "../../ui/elements.tsx";
import { text } from "../../ui/text.ts";
import { ChatSection } from "./chat-section.tsx";
import { EmbeddingSection } from "./embedding-section.tsx";
import { UsageSection } from "./get-usage.tsx";
import { OpenModels } from "./list-models.tsx";
import { RequestsSection } from "./list-requests.tsx";
import "./messages.ts";
import "./language-models.css";
import { RemoveServerButton, ServerCard } from "./server-card.tsx";
import { ServerDialog, type Settings, serverName } from "./set-server.tsx";
import { RulesSection } from "./update-rules.tsx";

export function ModelsPage() {
  const settings = useRead("language-models.getSettings", {});
  return (
    <>
      <PageHead
        title={text("language-models.title")}
        path={<SystemPath />}
        lead={<p className="soft prose">{text("language-models.lead")}</p>}
      />
      <Loaded of={settings}>
        {(data) => (
          <>
            <ChatSection settings={data} />
            <EmbeddingSection settings={data} />
            <RerankerSection />
            <ServerSection kind="search" settings={data} />
            <ServerSection kind="transcription" settings={data} />
            <RulesSection settings={data} />
            <UsageSection rules={data.rules} />
            <RequestsSection />
          </>
        )}
      </Loaded>
    </>
  );
}

function RerankerSection() {
  return (
    <section className="section" aria-labelledby="reranker">
      <h2 id="reranker">{text("language-models.reranker.title")}</h2>
      <p className="soft prose">{text("language-models.reranker.lead")}</p>
      <OpenModels kind="reranker" />
    </section>
  );
}

interface ServerSectionProps {
  readonly kind: "search" | "transcription";
  readonly settings: Settings;
}

function ServerSection({ kind, settings: { servers, rules } }: ServerSectionProps) {
  const saved = servers.find((each) => each.kind === kind);
  const [isEditing, setEditing] = useState(false);
  const editButton = (
    <Button onPress={() => setEditing(true)}>
      {text(saved === undefined ? `language-models.${kind}.add` : `language-models.${kind}.change`)}
    </Button>
  );
  return (
    <section className="section" aria-labelledby={`${kind}-server`}>
      <h2 id={`${kind}-server`}>{text(`language-models.${kind}.title`)}</h2>
      {saved === undefined ? (
        <>
          <p className="soft prose">{text(`language-models.${kind}.noneHint`)}</p>
          <div>{editButton}</div>
        </>
      ) : (
        <ServerCard
          name={serverName(saved)}
          detail={saved.url}
          isHosted={saved.isHosted}
          rules={rules}
          actions={
            <>
              {editButton}
              <RemoveServerButton kind={kind} name={serverName(saved)} hasKey={saved.hasKey} />
            </>
          }
        />
      )}
      {isEditing && (
        <ServerDialog
          start={saved ?? { kind }}
          saved={saved}
          currency={rules.currency}
          onClose={() => setEditing(false)}
        />
      )}
    </section>
  );
}
