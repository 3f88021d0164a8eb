/** The panel next to the reader, for the outline, the questions or a page as text. On a phone, it takes the place of the material. */
import { type ReactNode, useState } from "react";
import { useRemembered } from "../../../shared/remembered.ts";
import { Button, IconButton } from "../../../ui/button.tsx";
import { useMedia } from "../../../ui/media.ts";
import { text } from "../../../ui/text.ts";
import "../messages.ts";
import "./side-panel.css";

const icons = { outline: "list", questions: "thread", text: "file" } as const;
type PanelName = keyof typeof icons;

export type SidePanel = ReturnType<typeof useSidePanel>;

/** Where there is room, the panel stays open from one material to the next. */
export function useSidePanel() {
  const hasRoom = useMedia("(min-width: 64rem)");
  const beside = useRemembered("reader-panel");
  const over = useState("");
  const [shown, show] = hasRoom ? beside : over;
  return { shown, show, hasRoom };
}

export function PanelButton({ panel, name }: { readonly panel: SidePanel; readonly name: PanelName }) {
  const isShown = panel.shown === name;
  return (
    <Button
      id={`show-${name}`}
      look="quiet"
      icon={icons[name]}
      aria-expanded={isShown}
      onPress={() => panel.show(isShown ? "" : name)}
    >
      {text(`reader.${name}`)}
    </Button>
  );
}

interface PanelProps {
  readonly panel: SidePanel;
  readonly name: PanelName;
  readonly children: ReactNode;
}

export function Panel({ panel, name, children }: PanelProps) {
  if (panel.shown !== name) return null;
  function close() {
    panel.show("");
    document.getElementById(`show-${name}`)?.focus();
  }
  return (
    <section className="reader-panel" data-panel={name} aria-label={text(`reader.${name}`)}>
      <div className="reader-panel-head">
        <h2 className="grow">{text(`reader.${name}`)}</h2>
        <IconButton icon="close" label={text("close")} onPress={close} />
      </div>
      {children}
    </section>
  );
}
