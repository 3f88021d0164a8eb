/** The editor's keys, its shortcuts while typing, and the colors of its code. */
import { baseKeymap, chainCommands, newlineInCode } from "prosemirror-commands";
import { gapCursor } from "prosemirror-gapcursor";
import { history, redo, undo } from "prosemirror-history";
import {
  InputRule,
  inputRules,
  textblockTypeInputRule,
  undoInputRule,
  wrappingInputRule,
} from "prosemirror-inputrules";
import { keymap } from "prosemirror-keymap";
import type { Node } from "prosemirror-model";
import { liftListItem, sinkListItem, splitListItem } from "prosemirror-schema-list";
import { type Command, Plugin, TextSelection } from "prosemirror-state";
import { goToNextCell, isInTable, tableEditing } from "prosemirror-tables";
import { Decoration, DecorationSet } from "prosemirror-view";
import { type CodeSpan, highlight } from "../code/highlight.ts";
import { toggles } from "./commands.ts";
import { needsParagraphAfter } from "./markdown/document.ts";
import { schema } from "./markdown/schema.ts";

const { nodes, marks } = schema;

/** A cell has only one line. */
const enterInTable: Command = (state, dispatch) =>
  isInTable(state) && (goToNextCell(1)(state, dispatch) || true);

/** Enter after two empty lines leaves the code. */
const leaveCode: Command = (state, dispatch) => {
  const { $from, empty } = state.selection;
  const { type, textContent } = $from.parent;
  if (!empty || !type.spec.code || $from.pos !== $from.end() || !textContent.endsWith("\n\n")) return false;
  const change = state.tr.insert($from.after(), nodes.paragraph.create()).delete($from.pos - 2, $from.pos);
  dispatch?.(change.setSelection(TextSelection.create(change.doc, $from.pos)).scrollIntoView());
  return true;
};

const breakLine: Command = (state, dispatch) => {
  if (state.selection.$from.parent.type !== nodes.paragraph) return false;
  dispatch?.(state.tr.replaceSelectionWith(nodes.lineBreak.create()).scrollIntoView());
  return true;
};

/** Only runs `command` at the start of a line. Anywhere else, Tab must leave the field. */
function atLineStart(command: Command): Command {
  return (state, dispatch) => state.selection.$from.parentOffset === 0 && command(state, dispatch);
}

// Ctrl+Enter belongs to the form.
const { "Mod-Enter": _, ...basicKeys } = baseKeymap;

const keys = {
  "Mod-z": undo,
  "Mod-y": redo,
  "Shift-Mod-z": redo,
  "Mod-b": toggles.bold.run,
  "Mod-i": toggles.italic.run,
  "Mod-e": toggles.code.run,
  Backspace: undoInputRule,
  Enter: chainCommands(enterInTable, leaveCode, splitListItem(nodes.listItem)),
  "Shift-Enter": chainCommands(enterInTable, newlineInCode, breakLine),
  Tab: chainCommands(goToNextCell(1), atLineStart(sinkListItem(nodes.listItem))),
  "Shift-Tab": chainCommands(goToNextCell(-1), atLineStart(liftListItem(nodes.listItem))),
};

/** Replaces what matches. The pattern's first group is the content, and its second is text that stays after it. */
function inlineRule(pattern: RegExp, make: (content: string) => Node): InputRule {
  return new InputRule(
    pattern,
    (state, [, content = "", after = ""], from, to) => {
      const change = state.tr.replaceWith(from, to, make(content)).setStoredMarks([]);
      return after === "" ? change : change.insertText(after);
    },
    { inCodeMark: false },
  );
}

/**
 * Formatting shortcuts, limited to what no one types for another reason: `> 5`, `# of legs`, `2*3*4` and `$5-$6` stay text.
 * Backspace undoes each.
 */
const rules = [
  wrappingInputRule(/^[-*] $/, nodes.bulletList),
  wrappingInputRule(/^1\. $/, nodes.numberedList),
  textblockTypeInputRule(/^(#{2,4}) $/, nodes.heading, ([, hashes = ""]) => ({ level: hashes.length })),
  textblockTypeInputRule(/^```$/, nodes.codeBlock),
  inlineRule(/(?<![^\s(])`([^`\ufffc]+)`$/, (code) => schema.text(code, [marks.code.create()])),
  inlineRule(/(?<!\S)\*\*(\p{L}[^*\ufffc]*)(?<!\s)\*\*$/u, (bold) =>
    schema.text(bold, [marks.strong.create()]),
  ),
  inlineRule(/(?<![^\s(])\$(?!\s)([^$\ufffc]+)(?<![\s\\])\$([ .,;:?)])$/, (tex) =>
    nodes.formula.create({ tex }),
  ),
];

const trailingParagraph = new Plugin({
  appendTransaction: (_changes, _before, { doc, tr }) =>
    needsParagraphAfter(doc.lastChild) ? tr.insert(doc.content.size, nodes.paragraph.create()) : null,
});

const highlighted = new WeakMap<Node, readonly CodeSpan[]>();

const codeColors = new Plugin({
  props: {
    decorations({ doc }) {
      const decorations: Decoration[] = [];
      doc.descendants((node, position) => {
        if (node.type !== nodes.codeBlock) return !node.isTextblock;
        const spans = highlighted.get(node) ?? highlight(node.textContent, node.attrs.language);
        highlighted.set(node, spans);
        let from = position + 1;
        for (const { text, color } of spans) {
          if (color !== null)
            decorations.push(Decoration.inline(from, from + text.length, { "data-color": color }));
          from += text.length;
        }
        return false;
      });
      return DecorationSet.create(doc, decorations);
    },
  },
});

export function createPlugins(): Plugin[] {
  return [
    inputRules({ rules }),
    keymap(keys),
    keymap(basicKeys),
    history(),
    gapCursor(),
    tableEditing(),
    trailingParagraph,
    codeColors,
  ];
}
