/** What is on this device: the outbox, the modules that people keep, and the app itself. */

import { useDeviceList } from "../../client/offline/device-list.ts";
import { isInstalled, useInstall } from "../../client/offline/install.ts";
import { EntryList } from "../../client/offline/outbox/entry-list.tsx";
import { isUnsent, useOutbox } from "../../client/offline/outbox/outbox.ts";
import { type KeptModule, keptModules, removeModule } from "../../client/offline/saved/kept-modules.ts";
import { useWorksOffline } from "../../client/offline/use-device.ts";
import { PlaceLink, places } from "../../shared/links/place-link.tsx";
import { Button } from "../../ui/button.tsx";
import { bytesText, dateTimeText, EmptyState, PageHead } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { text } from "../../ui/text.ts";
import "../../client/offline/messages.ts";

export function OfflinePage() {
  return (
    <>
      <PageHead title={text("offline.title")} lead={<p className="soft">{text("offline.lead")}</p>} />
      {!useWorksOffline() && <Notice tone="warm">{text("offline.unavailable")}</Notice>}
      <Outbox />
      <Modules />
      {!isInstalled() && <Install />}
    </>
  );
}

function Outbox() {
  const entries = useOutbox();
  const unsent = entries.filter(isUnsent);
  const sent = entries.filter((entry) => !isUnsent(entry)).toReversed();
  return (
    <section className="section" aria-labelledby="outbox">
      <h2 id="outbox">{text("outbox.title")}</h2>
      {unsent.length === 0 ? (
        <EmptyState icon="send" title={text("outbox.empty")} hint={text("outbox.emptyHint")} />
      ) : (
        <>
          <p className="soft">{text("outbox.hint")}</p>
          <EntryList entries={unsent} />
        </>
      )}
      {sent.length > 0 && (
        <>
          <h3>{text("outbox.sent")}</h3>
          <EntryList entries={sent} />
        </>
      )}
    </section>
  );
}

function Modules() {
  const modules = useDeviceList(keptModules);
  return (
    <section className="section" aria-labelledby="kept">
      <h2 id="kept">{text("keep.title")}</h2>
      {modules.length === 0 ? (
        <EmptyState icon="download" title={text("keep.empty")} hint={text("keep.emptyHint")} />
      ) : (
        <ul className="list">
          {modules.map((module) => (
            <ModuleRow key={module.id} module={module} />
          ))}
        </ul>
      )}
    </section>
  );
}

function ModuleRow({ module }: { readonly module: KeptModule }) {
  const { courseId, title, courseTitle, bytes, rounds, leftOut, updatedAt } = module;
  const facts = [
    bytesText(bytes),
    rounds.length > 0 && text("keep.rounds", { count: rounds.length }),
    text("keep.updatedAt", { when: dateTimeText(updatedAt) }),
  ];
  return (
    <li>
      <div className="grow">
        <PlaceLink className="item-title" href={places.contents(courseId)}>
          {title}
        </PlaceLink>
        <p className="soft">
          <bdi>{courseTitle}</bdi>
        </p>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
        {leftOut > 0 && <p className="faint">{text("keep.leftOut", { count: leftOut })}</p>}
      </div>
      <Button aria-label={text("keep.removeOf", { title })} onPress={() => void removeModule(module)}>
        {text("keep.remove")}
      </Button>
    </li>
  );
}

function Install() {
  const install = useInstall();
  return (
    <section className="section" aria-labelledby="install">
      <h2 id="install">{text("install.title")}</h2>
      <p className="soft">{text("install.why")}</p>
      {install === null ? (
        <p className="soft">{text("install.how")}</p>
      ) : (
        <div>
          <Button look="primary" icon="download" onPress={install}>
            {text("install.start")}
          </Button>
        </div>
      )}
    </section>
  );
}
