/** What the editor's buttons and keys do. */
import { lift, setBlockType, toggleMark, wrapIn } from "prosemirror-commands";
import type { Attrs, Mark, MarkType, Node, NodeType } from "prosemirror-model";
import { liftListItem, wrapInList } from "prosemirror-schema-list";
import { type Command, type EditorState, NodeSelection, Selection, TextSelection } from "prosemirror-state";
import { isInTable } from "prosemirror-tables";
import { schema } from "./markdown/schema.ts";

const { nodes, marks } = schema;

/** Formatting that can be switched on and off. */
export interface Toggle {
  readonly isOn: (state: EditorState) => boolean;
  readonly run: Command;
}

/** The innermost node of one of these types around the selection, and its position. */
export function enclosing({ selection: { $from } }: EditorState, ...types: NodeType[]) {
  for (let depth = $from.depth; depth > 0; depth--)
    if (types.includes($from.node(depth).type)) return { node: $from.node(depth), at: $from.before(depth) };
  return null;
}

function markToggle(type: MarkType): Toggle {
  return {
    isOn: ({ selection: { empty, $from, from, to }, storedMarks, doc }) =>
      empty ? type.isInSet(storedMarks ?? $from.marks()) !== undefined : doc.rangeHasMark(from, to, type),
    run: toggleMark(type),
  };
}

function blockToggle(isOn: Toggle["isOn"], on: Command, off: Command): Toggle {
  return { isOn, run: (state, dispatch) => (isOn(state) ? off : on)(state, dispatch) };
}

function headingToggle(level: 1 | 2): Toggle {
  const isOn = (state: EditorState) =>
    Math.min(enclosing(state, nodes.heading)?.node.attrs.level, 2) === level;
  return blockToggle(isOn, setBlockType(nodes.heading, { level }), setBlockType(nodes.paragraph));
}

function listToggle(type: NodeType): Toggle {
  const listAround = (state: EditorState) => enclosing(state, nodes.bulletList, nodes.numberedList);
  const on: Command = (state, dispatch) => {
    const other = listAround(state);
    if (other === null) return wrapInList(type)(state, dispatch);
    dispatch?.(state.tr.setNodeMarkup(other.at, type));
    return true;
  };
  return blockToggle((state) => listAround(state)?.node.type === type, on, liftListItem(nodes.listItem));
}

/** Several selected paragraphs become one block of code. */
const makeCodeBlock: Command = (state, dispatch) => {
  const { $from, $to } = state.selection;
  const range = $from.blockRange($to);
  if ($from.sameParent($to) || range === null || range.depth > 0)
    return setBlockType(nodes.codeBlock)(state, dispatch);
  const code = state.doc.textBetween(range.start, range.end, "\n").replaceAll("\u00a0", " ");
  const block = nodes.codeBlock.create(null, code === "" ? null : schema.text(code));
  const change = state.tr.replaceWith(range.start, range.end, block);
  dispatch?.(change.setSelection(TextSelection.create(change.doc, range.start + block.nodeSize - 1)));
  return true;
};

const isIn = (type: NodeType) => (state: EditorState) => enclosing(state, type) !== null;

export const toggles = {
  heading: headingToggle(1),
  subheading: headingToggle(2),
  bold: markToggle(marks.strong),
  italic: markToggle(marks.em),
  bulletList: listToggle(nodes.bulletList),
  numberedList: listToggle(nodes.numberedList),
  quote: blockToggle(isIn(nodes.quote), wrapIn(nodes.quote), lift),
  code: markToggle(marks.code),
  codeBlock: blockToggle(isIn(nodes.codeBlock), makeCodeBlock, setBlockType(nodes.paragraph)),
} as const;

/** Adds a table with a header and two rows, and puts the cursor in its first cell. */
export const insertTable: Command = (state, dispatch) => {
  if (isInTable(state)) return false;
  const row = (type: NodeType) =>
    nodes.table_row.create(
      null,
      Array.from({ length: 3 }, () => type.create(null, nodes.paragraph.create())),
    );
  const table = nodes.table.create(null, [nodes.table_header, nodes.table_cell, nodes.table_cell].map(row));
  const { $to } = state.selection;
  const isOnEmptyLine = $to.depth === 1 && $to.parent.childCount === 0;
  const at = isOnEmptyLine ? $to.before(1) : $to.after(1);
  const change = state.tr.insert(at, table);
  dispatch?.(change.setSelection(Selection.near(change.doc.resolve(at))).scrollIntoView());
  return true;
};

/** The image or formula that is selected, if any. */
export function selectedAtom({ selection }: EditorState, type: NodeType): Node | null {
  return selection instanceof NodeSelection && selection.node.type === type ? selection.node : null;
}

/** Puts an image or formula in place of the selection. */
export function insertAtom(type: NodeType, attrs: Attrs): Command {
  return (state, dispatch) => {
    dispatch?.(state.tr.replaceSelectionWith(type.create(attrs)).scrollIntoView());
    return true;
  };
}

/** The whole link that the cursor is in, or else the selection. */
export function linkRange({ selection }: EditorState): { from: number; to: number; link: Mark | undefined } {
  const { $from, from, to } = selection;
  const links: { from: number; to: number; link: Mark }[] = [];
  $from.parent.forEach((child, offset) => {
    const link = marks.link.isInSet(child.marks);
    if (link === undefined) return;
    const start = $from.start() + offset;
    const last = links.at(-1);
    if (last?.to === start && last.link.eq(link)) last.to += child.nodeSize;
    else links.push({ from: start, to: start + child.nodeSize, link });
  });
  return links.find((each) => each.from <= from && to <= each.to) ?? { from, to, link: undefined };
}

/** Links `linkRange` to `href`, or removes its link for null. If `words` differ from its text, they replace it. */
export function setLink(href: string | null, words: string): Command {
  return (state, dispatch) => {
    const { from, to } = linkRange(state);
    const change = state.tr.removeMark(from, to, marks.link);
    if (href !== null) {
      const isSameText = from < to && words === state.doc.textBetween(from, to, " ");
      const end = isSameText ? to : from + (words || href).length;
      if (!isSameText) change.insertText(words || href, from, to);
      change.addMark(from, end, marks.link.create({ href }));
      change.setSelection(Selection.near(change.doc.resolve(end), -1));
    }
    dispatch?.(change);
    return true;
  };
}
