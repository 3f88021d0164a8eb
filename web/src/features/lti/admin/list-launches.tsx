/** The debugger: each launch as it happens, why it failed, and its messages decoded. */
import { useState } from "react";
import { Loaded, Paged } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { usePages, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { Dialog } from "../../../ui/dialog.tsx";
import { Badge, dateTimeText, type Tone } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Segments } from "../../../ui/segments.tsx";
import { text } from "../../../ui/text.ts";

type Launch = ReadOutput<"lti.listLaunches">["items"][number];

const tones: Partial<Record<Launch["state"], Tone>> = {
  sent: "good",
  opened: "good",
  returned: "good",
  failed: "danger",
};

function titleOf({ direction, registrationName }: Launch): string {
  return text(`lti.launches.${direction}`, { name: registrationName || text("lti.launches.removed") });
}

/** Indented, and without the address that the names of all LTI claims begin with. */
function readable(claims: string): string {
  return JSON.stringify(JSON.parse(claims), null, 2).replaceAll("https://purl.imsglobal.org/spec/", "…/");
}

export function Launches() {
  const [shown, setShown] = useState<"all" | "problems">("all");
  const [open, setOpen] = useState<Launch | null>(null);
  const launches = usePages("lti.listLaunches", { onlyProblems: shown === "problems", limit: 10 });
  return (
    <section className="section" aria-labelledby="launches">
      <div className="row row-apart">
        <h2 id="launches">{text("lti.launches.title")}</h2>
        <Segments
          label={text("lti.launches.title")}
          options={(["all", "problems"] as const).map((value) => ({
            value,
            label: text(`lti.launches.${value}`),
          }))}
          value={shown}
          onChange={setShown}
        />
      </div>
      <Paged of={launches}>
        {(items) =>
          items.length === 0 ? (
            <p className="soft">{text(shown === "all" ? "lti.launches.none" : "lti.launches.noProblems")}</p>
          ) : (
            <ul className="list">
              {items.map((launch) => (
                <LaunchLine key={launch.launchId} launch={launch} onDecode={() => setOpen(launch)} />
              ))}
            </ul>
          )
        }
      </Paged>
      {open && <Decoded launch={open} onClose={() => setOpen(null)} />}
    </section>
  );
}

function LaunchLine({ launch, onDecode }: { readonly launch: Launch; readonly onDecode: () => void }) {
  const state = launch.problem === null ? launch.state : "failed";
  const facts = [
    dateTimeText(launch.at),
    launch.messageType === "LtiDeepLinkingRequest" && text("lti.launches.deepLinking"),
    launch.personName,
    launch.courseTitle,
  ];
  return (
    <li>
      <div className="lti-line">
        <p>{titleOf(launch)}</p>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
        {launch.problem !== null && <p className="soft">{launch.problem}</p>}
      </div>
      <Badge tone={tones[state]}>{text(`lti.launches.state.${state}`)}</Badge>
      <Button look="quiet" onPress={onDecode}>
        {text("lti.launches.decode")}
      </Button>
    </li>
  );
}

function Decoded({ launch, onClose }: { readonly launch: Launch; readonly onClose: () => void }) {
  const claims = useRead("lti.getLaunchClaims", { launchId: launch.launchId });
  const { state, problem } = launch;
  return (
    <Dialog title={titleOf(launch)} isOpen onClose={onClose}>
      <div className="stack">
        {problem !== null && <Notice tone="danger">{problem}</Notice>}
        {(state === "started" || state === "verified") && (
          <Notice>{text(`lti.launches.hint.${state}`)}</Notice>
        )}
        <Loaded of={claims}>
          {(messages) =>
            messages.request === null ? (
              <p className="soft">{text("lti.launches.noToken")}</p>
            ) : (
              (["request", "response"] as const).map(
                (name) =>
                  messages[name] !== null && (
                    <section key={name} className="stack-tight">
                      <h3>{text(`lti.launches.${name}`)}</h3>
                      <pre className="lti-claims">{readable(messages[name])}</pre>
                    </section>
                  ),
              )
            )
          }
        </Loaded>
        <div className="dialog-actions">
          <Button onPress={onClose}>{text("lti.close")}</Button>
        </div>
      </div>
    </Dialog>
  );
}
