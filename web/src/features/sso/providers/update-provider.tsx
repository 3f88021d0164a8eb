/** One identity provider, in the order of setting it up: connect, choose who gets in, test, turn on. */
import { useNavigate, useParams } from "@tanstack/react-router";
import { useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { EmptyState } from "../../../ui/elements.tsx";
import { ErrorNotice, Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import { ConnectionSection } from "./connection-section.tsx";
import { type ProviderProps, StatusBadge } from "./provider.tsx";
import { RulesSection } from "./rules-section.tsx";
import { TestSection } from "./test-section.tsx";
import "../messages.ts";
import "./provider.css";

export function ProviderPage() {
  const { providerId } = useParams({ strict: false });
  const providers = useRead("sso.listProviders", {});
  return (
    <Loaded of={providers}>
      {({ items }) => {
        const provider = items.find((each) => each.providerId === providerId);
        if (provider === undefined) return <EmptyState icon="key" title={text("sso.removed")} />;
        return (
          <div key={providerId} className="stack">
            <div className="row">
              <h2>{provider.name}</h2>
              <StatusBadge provider={provider} />
            </div>
            <ConnectionSection provider={provider} />
            <RulesSection provider={provider} />
            <TestSection provider={provider} />
            <TurnOnSection provider={provider} />
          </div>
        );
      }}
    </Loaded>
  );
}

function TurnOnSection({ provider }: ProviderProps) {
  const navigate = useNavigate();
  const update = useCommand("sso.updateProvider");
  const remove = useCommand("sso.removeProvider");
  const [isRemoving, setRemoving] = useState(false);
  const { providerId, version, name, isEnabled, testedAt } = provider;
  const isReady = !isEnabled && testedAt !== null;

  async function toggle() {
    await update.run({ providerId, version, isEnabled: !isEnabled });
    toast(text(isEnabled ? "sso.turnedOff" : "sso.turnedOn", { name }));
  }

  async function confirmRemoval(key: string) {
    await remove.run({ providerId }, key);
    await navigate({ to: "/integrations/sign-in" });
  }

  return (
    <section className="section" aria-labelledby="turn-on">
      <h3 id="turn-on">{text("sso.step.turnOn")}</h3>
      <div className="card stack prose">
        <ErrorNotice error={update.error} />
        {isEnabled && testedAt === null && <Notice tone="warm" title={text("sso.onButUntested")} />}
        <p>{text(isEnabled ? "sso.isOn" : isReady ? "sso.isReady" : "sso.testFirst", { name })}</p>
        <div className="row row-apart">
          <Button
            look={isReady ? "primary" : "plain"}
            isDisabled={!isEnabled && !isReady}
            isPending={update.isPending}
            onPress={() => void toggle().catch(() => {})}
          >
            {text(isEnabled ? "sso.turnOff" : "sso.turnOn")}
          </Button>
          <Button look="quiet" onPress={() => setRemoving(true)}>
            {text("sso.remove")}
          </Button>
        </div>
      </div>
      <ConfirmDialog
        title={text("sso.removeTitle", { name })}
        isOpen={isRemoving}
        onClose={() => setRemoving(false)}
        confirmLabel={text("sso.remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={confirmRemoval}
      >
        <p>{text("sso.removeLead")}</p>
      </ConfirmDialog>
    </section>
  );
}
