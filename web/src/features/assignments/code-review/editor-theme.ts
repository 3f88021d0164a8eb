/** How CodeMirror looks. It uses the app's colors, which have a light and a dark value each. */
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const colors = HighlightStyle.define([
  { tag: [tags.keyword, tags.bool, tags.null, tags.atom, tags.tagName], color: "var(--code-keyword)" },
  {
    tag: [
      tags.function(tags.variableName),
      tags.function(tags.propertyName),
      tags.standard(tags.variableName),
      tags.typeName,
      tags.className,
      tags.attributeName,
      tags.meta,
    ],
    color: "var(--code-name)",
  },
  { tag: [tags.string, tags.regexp], color: "var(--code-string)" },
  { tag: tags.number, color: "var(--code-number)" },
  { tag: tags.comment, color: "var(--ink-soft)", fontStyle: "italic" },
  { tag: [tags.heading, tags.strong], fontWeight: "600" },
]);

const tint = (color: string, percent: number) => `color-mix(in srgb, var(${color}) ${percent}%, transparent)`;
/** A sign before each changed line, for people who can't tell the colors apart. */
const sign = (content: string) => ({ content: `"${content}"`, position: "absolute", left: "0.25rem" });

const layout = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", fontSize: "var(--text-s)", direction: "ltr" },
  "&.cm-focused": { outline: "none" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.6" },
  ".cm-content": { caretColor: "var(--ink)", minWidth: "0" },
  ".cm-line, .cm-deletedLine": { position: "relative", padding: "0 0.5rem 0 1.125rem" },
  ".cm-activeLine": { backgroundColor: "transparent" },
  "&.cm-focused .cm-activeLine": { outline: "1px solid var(--accent)", outlineOffset: "-1px" },
  ".cm-gutters": { background: "var(--surface)", color: "var(--ink-faint)", borderColor: "var(--line)" },
  ".cm-lineNumbers .cm-gutterElement": { position: "relative", padding: "0 0.5rem 0 1.25rem" },
  "&.cm-pickable .cm-lineNumbers .cm-gutterElement:hover": {
    color: "var(--accent)",
    cursor: "pointer",
    "&::before": { ...sign("+"), fontWeight: "700" },
  },
  ".cm-between": { display: "flow-root" },
  ".cm-cellStart": { borderTop: "1px solid var(--line)" },
  ".cm-specialChar": { color: "var(--danger)" },
  ".cm-searchMatch": { background: "none", outline: "1px solid var(--brass)" },
  ".cm-searchMatch-selected": { background: "var(--brass-soft)", outlineWidth: "2px" },
  ".cm-line.cm-noted": { backgroundColor: "var(--brass-soft)", boxShadow: "inset 3px 0 0 var(--brass)" },
  "&.cm-merge-b .cm-changedLine": { backgroundColor: "var(--good-soft)", "&::before": sign("+") },
  "&.cm-merge-b .cm-changedText": { background: tint("--good", 8) },
  ".cm-deletedChunk": { padding: "0", backgroundColor: "var(--danger-soft)" },
  ".cm-deletedLine::before": sign("−"),
  "&.cm-merge-b .cm-deletedChunk .cm-deletedText": { background: tint("--danger", 12) },
});

export const editorTheme: Extension = [layout, syntaxHighlighting(colors)];
