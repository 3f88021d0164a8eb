/** Offers the models that are already running on the school's server. */
import { useEffect, useEffectEvent } from "react";
import { useStream } from "../../client/stream.ts";
import { Button } from "../../ui/button.tsx";
import { Badge } from "../../ui/elements.tsx";
import { ErrorNotice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";
import type { Server, ServerStart } from "./set-server.tsx";

interface FoundServersProps {
  readonly saved: Server | undefined;
  readonly onChoose: (start: ServerStart) => void;
}

export function FoundServers({ saved, onChoose }: FoundServersProps) {
  const { state, chunks, error, start } = useStream("language-models.findServers");
  const onOpen = useEffectEvent(() => start({}));
  useEffect(() => onOpen(), []);
  const found = chunks.flatMap(({ server }) => server.models.map((name) => ({ ...server, name })));
  const program = chunks[0]?.server.program;
  const nothing =
    program === undefined
      ? text("language-models.find.none")
      : text("language-models.find.empty", { program });
  return (
    <>
      <div className="row row-apart">
        <p className="soft" role="status">
          {state === "running" && text("language-models.find.running")}
          {state === "done" &&
            (found.length === 0 ? nothing : text("language-models.find.found", { count: found.length }))}
        </p>
        <Button look="quiet" icon="search" isPending={state === "running"} onPress={() => start({})}>
          {text("language-models.find.again")}
        </Button>
      </div>
      <ErrorNotice error={error} />
      {found.length > 0 && (
        <ul className="list">
          {found.map(({ url, name, ...server }) => (
            <li key={`${url} ${name}`}>
              <div className="grow model-text">
                <p className="item-title">{name}</p>
                <p className="faint">
                  {server.program} · {new URL(url).host}
                </p>
              </div>
              {saved?.url === url && saved.name === name ? (
                <Badge tone="accent">{text("language-models.find.inUse")}</Badge>
              ) : (
                <Button
                  aria-label={text("language-models.find.useOf", { name })}
                  onPress={() => onChoose({ kind: "chat", url, name })}
                >
                  {text("language-models.find.use")}
                </Button>
              )}
            </li>
          ))}
        </ul>
      )}
    </>
  );
}
