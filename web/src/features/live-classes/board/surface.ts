/** js-draw's editor as one fixed page of the whiteboard. Its own toolbar needs inline styles, which our pages forbid. */
import {
  type AbstractComponent,
  Color4,
  Editor,
  EditorEventType,
  Erase,
  EraserTool,
  Mat33,
  makeArrowBuilder,
  makeFreehandLineBuilder,
  makeOutlinedCircleBuilder,
  makeOutlinedRectangleBuilder,
  PenTool,
  SelectionTool,
  Stroke,
  TextComponent,
  TextTool,
  UndoRedoShortcut,
  Vec2,
} from "js-draw";
import type { Shape } from "../classes.ts";
import { boardFont, pageHeight, pageWidth } from "./board-picture.tsx";
import type { DrawingSurface } from "./board-sync.ts";

const figures = {
  pen: makeFreehandLineBuilder,
  arrow: makeArrowBuilder,
  box: makeOutlinedRectangleBuilder,
  circle: makeOutlinedCircleBuilder,
};
export const tools = ["pen", "arrow", "box", "circle", "text", "eraser", "move"] as const;
export type Tool = (typeof tools)[number];

class StrictEditor extends Editor {
  /** `classroom.css` has the few rules that it would add inline. */
  override addStyleSheet(): HTMLStyleElement {
    return document.createElement("style");
  }
}

export class Surface implements DrawingSurface {
  readonly #editor: Editor;
  readonly #pen: PenTool;
  readonly #text: TextTool;
  readonly #eraser: EraserTool;
  readonly #selection: SelectionTool;
  readonly #observer: ResizeObserver;
  #page = 1;

  /** `onEdit` is called after each change that the person makes. */
  constructor(place: HTMLElement, onEdit: () => void) {
    const editor = new StrictEditor(place, { wheelEventsEnabled: false, text: { fonts: [boardFont] } });
    const { toolController, localization, notifier } = editor;
    this.#editor = editor;
    this.#pen = new PenTool(editor, localization.penTool(1), {});
    this.#text = new TextTool(editor, localization.textTool, localization);
    this.#eraser = new EraserTool(editor, localization.eraserTool);
    this.#selection = new SelectionTool(editor, localization.selectionTool);
    toolController.setTools([
      this.#pen,
      this.#text,
      this.#eraser,
      this.#selection,
      new UndoRedoShortcut(editor),
    ]);
    // Without auto-resize, js-draw draws a frame around the area that it would export.
    void editor.image.setAutoresizeEnabled(true).apply(editor);
    const root = editor.getRootElement();
    Object.assign(root.style, { height: "100%", minHeight: "0", background: "white" });
    for (const event of [EditorEventType.CommandDone, EditorEventType.CommandUndone])
      notifier.on(event, () =>
        // Wait until the command has finished, because one that replaces a text first erases it.
        queueMicrotask(() => {
          onEdit();
          this.#fit();
        }),
      );
    this.#observer = new ResizeObserver(() => this.#fit());
    this.#observer.observe(root);
  }

  showPage(page: number): void {
    this.#page = page;
    this.#selection.clearSelection();
    this.#fit();
  }

  chooseTool(tool: Tool, color: string): void {
    const isFigure = tool !== "text" && tool !== "eraser" && tool !== "move";
    if (isFigure) this.#pen.setStrokeFactory(figures[tool]);
    this.#pen.setColor(Color4.fromHex(color));
    this.#text.setColor(Color4.fromHex(color));
    this.#pen.setEnabled(isFigure);
    this.#text.setEnabled(tool === "text");
    this.#eraser.setEnabled(tool === "eraser");
    this.#selection.setEnabled(tool === "move");
  }

  undo(): void {
    void this.#editor.history.undo();
  }

  shapes(): Shape[] {
    return this.#editor.image.getAllComponents().flatMap((component) => shapeFrom(component) ?? []);
  }

  replace(id: string, shape: Shape | null): Shape | null {
    const editor = this.#editor;
    const old = editor.image.lookupElement(id);
    // Applied directly, so that undo only affects the person's own changes.
    if (old !== null) new Erase([old]).apply(editor);
    const component = shape && componentFrom(shape);
    if (component !== null) void editor.image.addComponent(component).apply(editor);
    return component && shapeFrom(component);
  }

  close(): void {
    this.#observer.disconnect();
    this.#editor.remove();
  }

  /** Everyone sees the same page, whatever the size of their screen. */
  #fit(): void {
    const scale = this.#editor.getRootElement().clientWidth / pageWidth;
    if (scale === 0) return;
    const toPage = Mat33.translation(Vec2.of(0, -(this.#page - 1) * pageHeight));
    this.#editor.viewport.resetTransform(Mat33.scaling2D(scale).rightMul(toPage));
    // These are in pixels of the screen.
    this.#pen.setThickness(Math.max(3, 10 * scale));
    this.#text.setFontSize(Math.round(Math.max(14, 48 * scale)));
    void this.#editor.queueRerender();
  }
}

function shapeFrom(component: AbstractComponent): Shape | null {
  const id = component.getId();
  if (component instanceof TextComponent) {
    const { size, renderingStyle } = component.getTextStyle();
    const { a1, a2, a3, b1, b2, b3 } = component.getTransform();
    const matrix = [a1, b1, a2, b2, a3, b3];
    return { id, color: renderingStyle.fill.toHexString(), size, text: component.getText(), matrix };
  }
  const style = component instanceof Stroke ? component.getParts()[0]?.style : undefined;
  if (!(component instanceof Stroke) || style === undefined) return null;
  const { color, width } = style.stroke ?? { color: style.fill, width: 0 };
  return { id, color: color.toHexString(), size: width, path: component.getPath().toString(), matrix: [] };
}

/** Null if js-draw can't read the path. Another client may have sent anything that the server allows. */
function componentFrom({ id, path = "", text, size, matrix, color: hex }: Shape): AbstractComponent | null {
  const color = Color4.fromHex(hex);
  const [a = 1, b = 0, c = 0, d = 1, x = 0, y = 0] = matrix;
  try {
    if (text !== undefined) {
      const style = { size, fontFamily: boardFont, renderingStyle: { fill: color } };
      return TextComponent.fromLines(
        text.split("\n"),
        new Mat33(a, c, x, b, d, y, 0, 0, 1),
        style,
      ).cloneWithId(id);
    }
    const stroke =
      size === 0 ? Stroke.fromFilled(path, color) : Stroke.fromStroked(path, { color, width: size });
    return stroke.cloneWithId(id);
  } catch {
    return null;
  }
}
