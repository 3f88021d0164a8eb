/** The editor's toolbars. Each is one tab stop, and the arrow keys move between its buttons. */
import type { Command, EditorState } from "prosemirror-state";
import {
  addColumnAfter,
  addRowAfter,
  deleteColumn,
  deleteRow,
  deleteTable,
  isInTable,
} from "prosemirror-tables";
import { Button as AriaButton } from "react-aria-components/Button";
import { ToggleButton } from "react-aria-components/ToggleButton";
import { Toolbar } from "react-aria-components/Toolbar";
import { Button } from "../../ui/button.tsx";
import { text } from "../../ui/text.ts";
import { languageNames } from "../code/highlight.ts";
import { enclosing, insertTable, linkRange, selectedAtom, toggles } from "./commands.ts";
import { schema } from "./markdown/schema.ts";

const { nodes } = schema;

export type DialogName = "link" | "image" | "formula";

interface ToolbarProps {
  readonly state: EditorState;
  readonly run: (command: Command) => void;
  readonly onOpen: (dialog: DialogName) => void;
}

/** On the same grid as `Icon`, but here so that they load with the editor. */
const icons = {
  heading: "M6 5v14M18 5v14M6 12h12",
  subheading: "M5 9v10M13 9v10M5 14h8M17 14.500c.5-2 4-2 4 .3 0 1.700-4 2.700-4 4.200h4",
  bold: "M7 5h6a3.400 3.400 0 0 1 0 6.800H7zM7 11.800h7a3.600 3.600 0 0 1 0 7.200H7zM8 5v14",
  italic: "M10 5h8M6 19h8M14 5l-4 14",
  bulletList: "M9 6h11M9 12h11M9 18h11M4 6h1M4 12h1M4 18h1",
  numberedList:
    "M11 6h9M11 12h9M11 18h9M4 5.500 5.500 4v6M3.500 15c.5-1.700 3.300-1.500 3.300.3 0 1.400-3.300 2.700-3.300 4.200H7",
  quote: "M10 12H5V7h5v5c0 3-1 4.500-3.500 5.500M19 12h-5V7h5v5c0 3-1 4.500-3.500 5.500",
  code: "m8.500 7-5 5 5 5M15.500 7l5 5-5 5",
  codeBlock: "M3.500 4.500h17v15h-17zM10 9.500 7.500 12l2.500 2.500M14 9.500l2.500 2.500-2.500 2.500",
  link: "M10 14a4 4 0 0 0 5.700 0l3-3A4 4 0 0 0 13 5.300l-1 1M14 10a4 4 0 0 0-5.700 0l-3 3a4 4 0 0 0 5.700 5.700l1-1",
  image: "M3.500 4.500h17v15h-17zM3.500 17l5.500-5.500 4.500 4.500 2.500-2.500 4.500 4.500M15.500 9h.5",
  table: "M3.500 4.500h17v15h-17zM3.500 9.500h17M3.500 14.500h17M12 4.500v15",
  formula: "M18 7.500V5H6l6.500 7L6 19h12v-2.500",
  markdown: "M2.500 17V7l4.500 5.500L11.500 7v10M18 7v10m-3.500-3.500L18 17l3.500-3.500",
} as const;

interface ToolProps {
  readonly name: keyof typeof icons;
  readonly isOn?: boolean;
  readonly isDisabled?: boolean;
  readonly onPress: () => void;
}

function Tool({ name, isOn, isDisabled = false, onPress }: ToolProps) {
  const label = text(`editor.tool.${name}`);
  // The text keeps the focus, so that a phone's keyboard stays open.
  const props = { className: "editor-tool", preventFocusOnPress: true, isDisabled, onPress };
  const content = (
    <span title={label}>
      <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
        <path d={icons[name]} />
      </svg>
      <span className="visually-hidden">{label}</span>
    </span>
  );
  return isOn === undefined ? (
    <AriaButton {...props}>{content}</AriaButton>
  ) : (
    <ToggleButton {...props} isSelected={isOn}>
      {content}
    </ToggleButton>
  );
}

export function FormattingToolbar(
  props: ToolbarProps & { readonly hasImages: boolean; readonly onSwitch: () => void },
) {
  const { state, run, onOpen } = props;
  const isInCode = state.selection.$from.parent.type.spec.code === true;
  return (
    <Toolbar className="editor-toolbar" aria-label={text("editor.formatting")}>
      {(Object.keys(toggles) as (keyof typeof toggles)[]).map((name) => (
        <Tool
          key={name}
          name={name}
          isOn={toggles[name].isOn(state)}
          isDisabled={!toggles[name].run(state)}
          onPress={() => run(toggles[name].run)}
        />
      ))}
      <Tool name="link" isDisabled={isInCode} onPress={() => onOpen("link")} />
      {props.hasImages && <Tool name="image" isDisabled={isInCode} onPress={() => onOpen("image")} />}
      <Tool name="table" isDisabled={!insertTable(state)} onPress={() => run(insertTable)} />
      <Tool name="formula" isDisabled={isInCode} onPress={() => onOpen("formula")} />
      <Tool name="markdown" onPress={props.onSwitch} />
    </Toolbar>
  );
}

const tableCommands = {
  addRow: addRowAfter,
  addColumn: addColumnAfter,
  deleteRow,
  deleteColumn,
  deleteTable,
};

/** What people can do with the table, code, link, image or formula that the cursor is in. */
export function ContextToolbar({ state, run, onOpen }: ToolbarProps) {
  const code = enclosing(state, nodes.codeBlock);
  const atom = (["formula", "image"] as const).find((name) => selectedAtom(state, nodes[name]));
  const editable = atom ?? (linkRange(state).link && "link");
  if (code !== null) {
    const { language } = code.node.attrs;
    const options = { "": text("editor.anyLanguage"), [language]: language || text("editor.anyLanguage") };
    const choose =
      (chosen: string): Command =>
      (now, dispatch) => {
        dispatch?.(now.tr.setNodeAttribute(code.at, "language", chosen));
        return true;
      };
    return (
      <label className="editor-context">
        {text("editor.language")}
        <select value={language} onChange={({ target }) => run(choose(target.value))}>
          {Object.entries({ ...options, text: text("editor.plainText"), ...languageNames }).map(
            ([value, name]) => (
              <option key={value} value={value}>
                {name}
              </option>
            ),
          )}
        </select>
      </label>
    );
  }
  if (editable === undefined && !isInTable(state)) return null;
  return (
    <Toolbar className="editor-context" aria-label={text("editor.atCursor")}>
      {editable !== undefined && (
        <Button look="quiet" preventFocusOnPress onPress={() => onOpen(editable)}>
          {text(`editor.edit.${editable}`)}
        </Button>
      )}
      {isInTable(state) &&
        (Object.keys(tableCommands) as (keyof typeof tableCommands)[]).map((name) => (
          <Button key={name} look="quiet" preventFocusOnPress onPress={() => run(tableCommands[name])}>
            {text(`editor.table.${name}`)}
          </Button>
        ))}
    </Toolbar>
  );
}
