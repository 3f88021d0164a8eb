/** The visual editor: the text, its toolbars and their dialogs. It's built on ProseMirror. */
import type { Command, EditorState } from "prosemirror-state";
import { useEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { text } from "../../ui/text.ts";
import { Formula } from "../markdown/formula.tsx";
import { MarkdownImage } from "../markdown/markdown-image.tsx";
import { insertAtom, linkRange, selectedAtom, setLink } from "./commands.ts";
import { FormulaDialog, LinkDialog } from "./dialogs.tsx";
import { ImageDialog, imageTypes } from "./image-dialog.tsx";
import { schema } from "./markdown/schema.ts";
import type { PasteNotice } from "./pasted-html.ts";
import type { SurfaceProps } from "./surface.ts";
import { ContextToolbar, type DialogName, FormattingToolbar } from "./toolbar.tsx";
import { useEditorView } from "./use-editor-view.ts";
import "prosemirror-view/style/prosemirror.css";
import "prosemirror-gapcursor/style/gapcursor.css";
import "../markdown/markdown.css";

const { nodes } = schema;

export function VisualEditor(props: SurfaceProps) {
  const { images, isReadOnly, onSwitch } = props;
  const [dialog, setDialog] = useState<DialogName | null>(null);
  // Pasted or dropped images. People describe one after the other.
  const [files, setFiles] = useState<readonly File[]>([]);
  const [notices, setNotices] = useState<readonly (PasteNotice | "noImages" | "notImage")[]>([]);

  const { mount, view, state, atoms } = useEditorView(props, {
    onFiles(added) {
      const usable = images ? added.filter(({ type }) => imageTypes.includes(type)) : [];
      if (usable.length < added.length) setNotices((before) => [...before, images ? "notImage" : "noImages"]);
      setFiles(usable);
    },
    onNotices: (all) =>
      setNotices(all.map((each) => (each === "linkedImages" && !images ? "noImages" : each))),
    onOpenSelected(now: EditorState) {
      const name = (["formula", "image"] as const).find((each) => selectedAtom(now, nodes[each]));
      if (name !== undefined) setDialog(name);
      return name !== undefined;
    },
  });

  const [file] = files;
  const isAsking = dialog !== null || file !== undefined;
  const wasAsking = useRef(false);
  useEffect(() => {
    if (wasAsking.current && !isAsking) view?.focus();
    wasAsking.current = isAsking;
  }, [isAsking, view]);

  function run(command: Command) {
    if (view === null || !view.editable) return;
    command(view.state, view.dispatch, view);
    setNotices([]);
    if (!isAsking) view.focus();
  }

  function close() {
    setDialog(null);
    setFiles(files.slice(1));
  }

  const link = linkRange(state);
  const formula = selectedAtom(state, nodes.formula)?.attrs;
  const image = file === undefined ? selectedAtom(state, nodes.image)?.attrs : undefined;
  return (
    <>
      <div ref={mount} />
      {atoms.map(({ key, element, node: { type, attrs } }) =>
        createPortal(
          type === nodes.formula ? (
            <Formula tex={attrs.tex} isBlock={attrs.isBlock} scrolls={false} />
          ) : (
            <MarkdownImage address={attrs.address} alt={attrs.alt} imageUrl={images?.url} />
          ),
          element,
          key,
        ),
      )}
      {!isReadOnly && (
        <>
          <FormattingToolbar
            state={state}
            run={run}
            hasImages={images !== undefined}
            onOpen={setDialog}
            onSwitch={onSwitch}
          />
          <ContextToolbar state={state} run={run} onOpen={setDialog} />
        </>
      )}
      {notices.length > 0 && (
        <p className="editor-notice" role="alert">
          {[...new Set(notices)].map((notice) => text(`editor.${notice}`)).join(" ")}
        </p>
      )}
      {dialog === "link" && (
        <LinkDialog
          href={link.link?.attrs.href ?? ""}
          words={state.doc.textBetween(link.from, link.to, " ")}
          onSave={(href, words) => run(setLink(href, words))}
          onClose={close}
        />
      )}
      {dialog === "formula" && (
        <FormulaDialog
          tex={formula?.tex ?? state.doc.textBetween(state.selection.from, state.selection.to, " ")}
          isBlock={formula?.isBlock ?? false}
          onSave={(tex, isBlock) => run(insertAtom(nodes.formula, { tex, isBlock }))}
          onClose={close}
        />
      )}
      {(dialog === "image" || file !== undefined) && (
        <ImageDialog
          key={files.length}
          store={images}
          file={file}
          image={image && { address: image.address, alt: image.alt }}
          onSave={(saved) => run(insertAtom(nodes.image, saved))}
          onClose={close}
        />
      )}
    </>
  );
}
