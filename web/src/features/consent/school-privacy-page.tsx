/** For admins: requests that wait, the defaults for consent, and retention periods. */

import { Loaded, Paged } from "../../app/frame/loaded.tsx";
import { useCommand, usePages, useRead } from "../../client/data.ts";
import { SystemPath } from "../../shared/system-path.tsx";
import { Badge, EmptyState, PageHead } from "../../ui/elements.tsx";
import { Switch } from "../../ui/switch.tsx";
import { text } from "../../ui/text.ts";
import { reasonOf, toast } from "../../ui/toast.tsx";
import "./consent.css";
import { Corrections } from "./list-corrections.tsx";
import "./messages.ts";
import { RetentionSection } from "./set-retention.tsx";

export function SchoolPrivacyPage() {
  const waiting = usePages("consent.listWaitingCorrections", { limit: 20 });
  return (
    <>
      <PageHead
        title={text("privacy.title")}
        path={<SystemPath />}
        lead={<p className="soft">{text("privacy.schoolLead")}</p>}
      />
      <section className="section" aria-labelledby="waiting">
        <h2 id="waiting">{text("privacy.waiting")}</h2>
        <Paged of={waiting}>
          {(items) =>
            items.length === 0 ? (
              <EmptyState icon="check" title={text("privacy.noneWaiting")} />
            ) : (
              <Corrections items={items} view="queue" />
            )
          }
        </Paged>
      </section>
      <DefaultsSection />
      <RetentionSection />
    </>
  );
}

function DefaultsSection() {
  const defaults = useRead("consent.listConsentDefaults", {});
  const { run } = useCommand("consent.setConsentDefault");
  return (
    <section className="section" aria-labelledby="defaults">
      <h2 id="defaults">{text("privacy.defaults")}</h2>
      <p className="soft prose">{text("privacy.defaultsHint")}</p>
      <Loaded of={defaults}>
        {({ purposes }) => (
          <ul className="list">
            {purposes.map(({ purpose, isGivenByDefault, isFixed, givenCount, refusedCount }) => (
              <li key={purpose} className="privacy-choice">
                <div className="grow">
                  <p className="item-title">{text(`privacy.purpose.${purpose}`)}</p>
                  <p className="faint">
                    {text("privacy.counts", { given: givenCount, refused: refusedCount })}
                  </p>
                </div>
                {isFixed ? (
                  <Badge>{text("privacy.alwaysAsked")}</Badge>
                ) : (
                  <Switch
                    label={text("privacy.defaultOf", { purpose: text(`privacy.purpose.${purpose}`) })}
                    tooltip={text(isGivenByDefault ? "privacy.allowedByDefault" : "privacy.refusedByDefault")}
                    isOn={isGivenByDefault}
                    onChange={(wanted) =>
                      run({ purpose, isGivenByDefault: wanted }).then(
                        () => toast(text("privacy.defaultSaved")),
                        (error: unknown) => toast(reasonOf(error)),
                      )
                    }
                  />
                )}
              </li>
            ))}
          </ul>
        )}
      </Loaded>
    </section>
  );
}
