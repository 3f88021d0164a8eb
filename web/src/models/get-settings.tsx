/** The school's chat model and web search, their limits, and what they have used and sent. */
import { useState } from "react";
import { useCommand, useRead } from "../data.ts";
import { Loaded } from "../frame/loaded.tsx";
import { SystemPath } from "../system/system-path.tsx";
import { Button } from "../ui/button.tsx";
import { ConfirmDialog } from "../ui/dialog.tsx";
import { Notice } from "../ui/notice.tsx";
import { Badge, PageHead } from "../ui/pieces.tsx";
import { useText } from "../ui/text.ts";
import { toast } from "../ui/toast.tsx";
import { FoundServers } from "./find-servers.tsx";
import { UsageSection } from "./get-usage.tsx";
import { RequestsSection } from "./list-requests.tsx";
import "./messages.ts";
import "./models.css";
import { type Server, ServerDialog, type ServerStart, type Settings, serverName } from "./set-server.tsx";
import { ServerTest } from "./test-server.tsx";
import { RulesSection } from "./update-rules.tsx";

export function ModelsPage() {
  const text = useText();
  const settings = useRead("models.getSettings", {});
  return (
    <>
      <PageHead
        title={text("models.title")}
        path={<SystemPath />}
        lead={<p className="soft prose">{text("models.lead")}</p>}
      />
      <Loaded of={settings}>
        {(data) => (
          <>
            <ServerSection kind="chat" settings={data} />
            <ServerSection kind="search" settings={data} />
            <RulesSection rules={data.rules} />
            <UsageSection rules={data.rules} />
            <RequestsSection />
          </>
        )}
      </Loaded>
    </>
  );
}

function ServerSection({ kind, settings }: { readonly kind: Server["kind"]; readonly settings: Settings }) {
  const text = useText();
  const { servers, defaultModel, rules } = settings;
  const saved = servers.find((server) => server.kind === kind);
  const name = saved !== undefined ? serverName(saved) : kind === "chat" ? defaultModel : null;
  const isHosted = saved?.isHosted === true;
  const isRefused = rules.consent === "none" || (rules.consent === "school" && isHosted);
  const [editing, setEditing] = useState<ServerStart | null>(null);
  const [isRemoving, setRemoving] = useState(false);
  const remove = useCommand("models.removeServer");
  return (
    <section className="section" aria-labelledby={`${kind}-server`}>
      <h2 id={`${kind}-server`}>{text(`models.${kind}.title`)}</h2>
      <div className="card stack">
        <div className="row row-apart">
          <div className="stack-tight model-text">
            <p className="item-title">
              {name ?? text(`models.${kind}.none`)}{" "}
              {name !== null && (
                <Badge tone={isHosted ? "warm" : "good"}>
                  {text(isHosted ? "models.leaves" : "models.stays")}
                </Badge>
              )}
            </p>
            <p className="soft">
              {saved?.url ?? text(name === null ? `models.${kind}.noneHint` : "models.fromSettings")}
            </p>
          </div>
          <div className="row">
            <Button onPress={() => setEditing(saved ?? { kind })}>
              {text(`models.${kind}.${name === null ? "add" : "change"}`)}
            </Button>
            {saved !== undefined && (
              <Button look="quiet" onPress={() => setRemoving(true)}>
                {text(`models.${kind}.remove`)}
              </Button>
            )}
          </div>
        </div>
        {name !== null && isRefused && <Notice tone="warm" title={text("models.refused")} />}
        {kind === "chat" && isHosted && saved.inputPrice + saved.outputPrice === 0 && (
          <Notice tone="warm" title={text("models.unpriced")} />
        )}
        {name !== null && kind === "chat" && (
          <ServerTest key={JSON.stringify(saved)} currency={rules.currency} />
        )}
      </div>
      {kind === "chat" && <FoundServers saved={saved} onChoose={setEditing} />}
      {editing !== null && (
        <ServerDialog
          start={editing}
          saved={saved}
          currency={rules.currency}
          onClose={() => setEditing(null)}
        />
      )}
      <ConfirmDialog
        title={text("models.removeTitle", { name: name ?? "" })}
        isOpen={isRemoving}
        onClose={() => setRemoving(false)}
        confirmLabel={text(`models.${kind}.remove`)}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await remove.run({ kind }, key);
          toast(text(`models.${kind}.removed`));
        }}
      >
        <p>{text(saved?.hasKey === true ? "models.removeWithKey" : "models.removeText")}</p>
      </ConfirmDialog>
    </section>
  );
}
