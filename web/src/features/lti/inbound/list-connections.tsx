/** The courses in other LMSs that are connected to this one. */

import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { useCourse } from "../../../shared/course/course-context.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import "../lti.css";
import "../messages.ts";

type Connection = ReadOutput<"lti.listConnections">["items"][number];

export function ConnectionsPage() {
  const { courseId } = useCourse();
  return (
    <Loaded of={useRead("lti.listConnections", { courseId })}>
      {({ items }) => <Connections items={items} />}
    </Loaded>
  );
}

function Connections({ items }: { readonly items: readonly Connection[] }) {
  const { run } = useCommand("lti.disconnectCourse");
  const [asked, setAsked] = useState<Connection | null>(null);
  if (items.length === 0)
    return (
      <EmptyState icon="link" title={text("lti.connections.none")} hint={text("lti.connections.noneHint")} />
    );
  return (
    <section className="section" aria-labelledby="connections">
      <h2 id="connections">{text("lti.connections.title")}</h2>
      <p className="soft prose">{text("lti.connections.lead")}</p>
      <ul className="list">
        {items.map((connection) => (
          <li key={connection.connectionId}>
            <div className="lti-line stack-tight">
              <p>{connection.title}</p>
              <p className="faint">{connection.platformName}</p>
              {connection.problem !== null && (
                <Notice tone="warm">
                  {text("lti.connections.problem", { problem: connection.problem })}
                </Notice>
              )}
            </div>
            <Button onPress={() => setAsked(connection)}>{text("lti.connections.disconnect")}</Button>
          </li>
        ))}
      </ul>
      {asked !== null && (
        <ConfirmDialog
          title={text("lti.connections.disconnectTitle", { name: asked.title })}
          isOpen
          onClose={() => setAsked(null)}
          confirmLabel={text("lti.connections.disconnect")}
          cancelLabel={text("cancel")}
          isDanger
          onConfirm={async (key) => void (await run({ connectionId: asked.connectionId }, key))}
        >
          <p>{text("lti.connections.disconnectText")}</p>
        </ConfirmDialog>
      )}
    </section>
  );
}
