/** The school's LTI tools and platforms, and their recent launches. */
import { type ReactNode, useState } from "react";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { ReadOutput } from "../../../client/contract.ts";
import { useCommand, useRead } from "../../../client/data.ts";
import { Button } from "../../../ui/button.tsx";
import { ConfirmDialog } from "../../../ui/dialog.tsx";
import { Badge } from "../../../ui/elements.tsx";
import { Menu } from "../../../ui/menu.tsx";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";
import "../lti.css";
import "../messages.ts";
import { Launches } from "./list-launches.tsx";
import { AddPlatformDialog, type Platform, PlatformDialog } from "./save-platform.tsx";
import { AddToolDialog, type Tool, ToolDialog } from "./save-tool.tsx";

type Addresses = ReadOutput<"lti.listRegistrations">["addresses"];

export function RegistrationsPage() {
  const registrations = useRead("lti.listRegistrations", {});
  return (
    <Loaded of={registrations}>
      {({ tools, platforms, addresses }) => (
        <div className="stack-wide">
          <Tools tools={tools} />
          <Platforms platforms={platforms} />
          <Launches />
          <OwnAddresses addresses={addresses} />
        </div>
      )}
    </Loaded>
  );
}

function Tools({ tools }: { readonly tools: readonly Tool[] }) {
  const remove = useCommand("lti.removeTool");
  const [isAdding, setAdding] = useState(false);
  return (
    <section className="section" aria-labelledby="tools">
      <div className="row row-apart">
        <h2 id="tools">{text("lti.tools.title")}</h2>
        <Button look="primary" icon="plus" onPress={() => setAdding(true)}>
          {text("lti.tools.add")}
        </Button>
      </div>
      <p className="soft prose">{text("lti.tools.lead")}</p>
      {tools.length > 0 && (
        <ul className="list">
          {tools.map((tool) => (
            <Registration
              key={tool.toolId}
              of={tool}
              facts={[
                new URL(tool.launchUrl).host,
                text(tool.sharesIdentity ? "lti.tools.identity" : "lti.tools.anonymous"),
                tool.sendsGrades && text("lti.tools.grades"),
                tool.readsMembers && text("lti.tools.members"),
              ]}
              editor={(onClose) => <ToolDialog tool={tool} onClose={onClose} />}
              onRemove={(key) => remove.run({ toolId: tool.toolId }, key)}
            />
          ))}
        </ul>
      )}
      {isAdding && <AddToolDialog onClose={() => setAdding(false)} />}
    </section>
  );
}

function Platforms({ platforms }: { readonly platforms: readonly Platform[] }) {
  const remove = useCommand("lti.removePlatform");
  const [isAdding, setAdding] = useState(false);
  return (
    <section className="section" aria-labelledby="platforms">
      <div className="row row-apart">
        <h2 id="platforms">{text("lti.platforms.title")}</h2>
        <Button icon="plus" onPress={() => setAdding(true)}>
          {text("lti.platforms.add")}
        </Button>
      </div>
      <p className="soft prose">{text("lti.platforms.lead")}</p>
      {platforms.length > 0 && (
        <ul className="list">
          {platforms.map((platform) => (
            <Registration
              key={platform.platformId}
              of={platform}
              facts={[platform.issuer, platform.clientId]}
              editor={(onClose) => <PlatformDialog platform={platform} onClose={onClose} />}
              onRemove={(key) => remove.run({ platformId: platform.platformId }, key)}
            />
          ))}
        </ul>
      )}
      {isAdding && <AddPlatformDialog onClose={() => setAdding(false)} />}
    </section>
  );
}

interface RegistrationProps {
  readonly of: Tool | Platform;
  readonly facts: readonly (string | false)[];
  readonly editor: (onClose: () => void) => ReactNode;
  readonly onRemove: (key: string) => Promise<unknown>;
}

function Registration({ of: { name, isEnabled, version }, facts, editor, onRemove }: RegistrationProps) {
  const [open, setOpen] = useState<"edit" | "remove" | null>(null);
  const close = () => setOpen(null);
  return (
    <li>
      <div className="lti-line">
        <p className="item-title">{name}</p>
        <p className="faint">{facts.filter(Boolean).join(" · ")}</p>
      </div>
      {!isEnabled && version === 1 && <Button onPress={() => setOpen("edit")}>{text("lti.review")}</Button>}
      <Badge tone={isEnabled ? "good" : undefined}>{text(isEnabled ? "lti.on" : "lti.off")}</Badge>
      <Menu
        label={text("lti.actions", { name })}
        actions={[
          { id: "edit", label: text("lti.edit"), icon: "edit", run: () => setOpen("edit") },
          {
            id: "remove",
            label: text("lti.remove"),
            icon: "close",
            isDangerous: true,
            run: () => setOpen("remove"),
          },
        ]}
      />
      {open === "edit" && editor(close)}
      <ConfirmDialog
        title={text("lti.removeTitle", { name })}
        isOpen={open === "remove"}
        onClose={close}
        confirmLabel={text("lti.remove")}
        cancelLabel={text("cancel")}
        isDanger
        onConfirm={async (key) => {
          await onRemove(key);
          toast(text("lti.removed", { name }));
        }}
      >
        <p>{text("lti.removeText")}</p>
      </ConfirmDialog>
    </li>
  );
}

const addressNames: readonly (keyof Addresses)[] = [
  "issuer",
  "jwksUrl",
  "authUrl",
  "tokenUrl",
  "loginUrl",
  "launchUrl",
];

function OwnAddresses({ addresses }: { readonly addresses: Addresses }) {
  const rotate = useCommand("lti.rotateKey");
  const [isAsking, setAsking] = useState(false);
  return (
    <details className="lti-addresses">
      <summary>{text("lti.addresses.title")}</summary>
      <dl>
        {addressNames.map((name) => (
          <div key={name}>
            <dt className="soft">{text(`lti.addresses.${name}`)}</dt>
            <dd className="mono">{addresses[name]}</dd>
          </div>
        ))}
      </dl>
      <Button icon="key" onPress={() => setAsking(true)}>
        {text("lti.key.replace")}
      </Button>
      <ConfirmDialog
        title={text("lti.key.title")}
        isOpen={isAsking}
        onClose={() => setAsking(false)}
        confirmLabel={text("lti.key.replace")}
        cancelLabel={text("cancel")}
        onConfirm={async (key) => {
          await rotate.run({}, key);
          toast(text("lti.key.replaced"));
        }}
      >
        <p>{text("lti.key.text")}</p>
      </ConfirmDialog>
    </details>
  );
}
