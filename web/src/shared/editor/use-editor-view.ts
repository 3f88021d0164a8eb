/** Keeps a ProseMirror view and a field's Markdown in step. */
import type { Node } from "prosemirror-model";
import { EditorState, NodeSelection } from "prosemirror-state";
import { EditorView, type NodeViewConstructor } from "prosemirror-view";
import { useImperativeHandle, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { type ClipboardHandlers, clipboardProps } from "./clipboard.ts";
import { openMarkdown } from "./markdown/document.ts";
import { createPlugins } from "./plugins.ts";
import type { SurfaceProps } from "./surface.ts";

interface Handlers extends ClipboardHandlers {
  /** Opens the dialog for the selected image or formula. Returns false if none is selected. */
  readonly onOpenSelected: (state: EditorState) => boolean;
}

/** An image or formula, and the element that React draws it in. */
export interface Atom {
  readonly key: number;
  readonly element: HTMLElement;
  readonly node: Node;
}

/** A private-use character, to find the selection in the Markdown. */
const selectionMarker = "\uE000";
/** Keeps the cursor clear of the sticky toolbars, in pixels. */
const scrollMargin = { top: 140, bottom: 100, left: 0, right: 0 };

function open(markdown: string) {
  const { doc, save } = openMarkdown(markdown);
  return { markdown, save, state: EditorState.create({ doc, plugins: createPlugins() }) };
}

/** Put `mount` on an empty element. `view` is null during the first render. */
export function useEditorView(props: SurfaceProps, handlers: Handlers) {
  const mount = useRef<HTMLDivElement>(null);
  const latest = useRef({ props, handlers });
  latest.current = { props, handlers };
  const [first] = useState(() => open(props.value));
  const opened = useRef(first);
  const [state, setState] = useState(first.state);
  const [view, setView] = useState<EditorView | null>(null);
  const [atoms, setAtoms] = useState<readonly Atom[]>([]);

  useLayoutEffect(() => {
    if (mount.current === null) return;
    let count = 0;
    const atomView: NodeViewConstructor = (node, owner, position) => {
      const atom = { key: count++, element: document.createElement("span"), node };
      atom.element.className = "editor-atom";
      atom.element.toggleAttribute("data-block", node.attrs.isBlock === true);
      // ProseMirror doesn't find the node under a click in MathML.
      atom.element.addEventListener("click", ({ detail: clicks }) => {
        if (!owner.editable) return;
        owner.dispatch(owner.state.tr.setSelection(NodeSelection.create(owner.state.doc, position() ?? 0)));
        if (clicks > 1) latest.current.handlers.onOpenSelected(owner.state);
      });
      setAtoms((before) => [...before, atom]);
      return {
        dom: atom.element,
        destroy: () => setAtoms((before) => before.filter((each) => each !== atom)),
      };
    };
    const made: EditorView = new EditorView(
      { mount: mount.current },
      {
        state: opened.current.state,
        nodeViews: { image: atomView, formula: atomView },
        scrollMargin,
        scrollThreshold: scrollMargin,
        ...clipboardProps({
          onFiles: (files) => latest.current.handlers.onFiles(files),
          onNotices: (notices) => latest.current.handlers.onNotices(notices),
        }),
        handleKeyDown: (_, { key, ctrlKey, metaKey }) =>
          key === "Enter" && !ctrlKey && !metaKey && latest.current.handlers.onOpenSelected(made.state),
        dispatchTransaction(change) {
          made.updateState(made.state.apply(change));
          setState(made.state);
          const markdown = change.docChanged ? opened.current.save(made.state.doc) : opened.current.markdown;
          if (markdown === opened.current.markdown) return;
          opened.current = { ...opened.current, markdown };
          // Update synchronously, because the next key may submit the form.
          flushSync(() => latest.current.props.onChange(markdown));
        },
      },
    );
    setView(made);
    return () => made.destroy();
  }, []);

  // The text was changed from outside, such as by a draft. Undo must not bring back another student's feedback.
  useLayoutEffect(() => {
    if (view === null || props.value === opened.current.markdown) return;
    opened.current = open(props.value);
    view.updateState(opened.current.state);
    setState(view.state);
  });

  useLayoutEffect(() => {
    // Unlike a text area, the view doesn't notice a disabled fieldset.
    const isEditable = !props.isReadOnly && !view?.dom.closest("fieldset:disabled");
    const attributes = {
      ...props.aria,
      class: "editor-text markdown",
      role: "textbox",
      tabindex: "0",
      "aria-multiline": "true",
      "aria-readonly": String(!isEditable),
    };
    if (JSON.stringify(attributes) !== JSON.stringify(view?.props.attributes))
      view?.setProps({ attributes, editable: () => isEditable });
  });

  useLayoutEffect(() => {
    if (props.autoFocus) view?.focus();
  }, [view, props.autoFocus]);

  useImperativeHandle(props.ref, () => ({
    focus() {
      view?.focus();
      view?.dom.scrollIntoView({ block: "nearest" });
    },
    selection() {
      const { selection, doc, tr } = view?.state ?? state;
      // A double click can also select the space after a word.
      const selected = doc.textBetween(selection.from, selection.to, " ");
      const marked = tr.insertText(selectionMarker + selected.slice(selected.trimEnd().length));
      const [before = "", after = ""] = opened.current.save(marked.doc).split(selectionMarker);
      return [before, selected.trimEnd(), after];
    },
  }));

  return { mount, view, state, atoms };
}
