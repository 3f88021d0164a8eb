/** The files of an attempt in their folders, and a list of what is left out. */
import { useState } from "react";
import { languageOf, textTypeOf } from "../../../../../src/shared/text/text-kinds.ts";
import { Icon } from "../../../ui/icon.tsx";
import { text } from "../../../ui/text.ts";
import type { AttemptFile, FileChange } from "./attempt-files.ts";
import { nameOf } from "./file-paths.ts";
import { isOn, type PlacedNote } from "./placed-notes.ts";
import "./messages.ts";

/** More would make the page slow. Programs come first. */
const filesMax = 2_000;
/** A folder with more files starts closed. */
const openFilesMax = 30;
const leftOutNamesMax = 20;
const changeSigns = { added: "+", changed: "±", removed: "−" };

const byName = new Intl.Collator("en", { numeric: true }).compare;

/** How early a grader wants to read a file: the main file, other programs, their settings and tests, and then the rest. */
function rankOf({ path, bytes }: AttemptFile): number {
  const type = textTypeOf("application/octet-stream", path);
  if (bytes === 0 || (languageOf(type ?? "") === null && !/\.ipynb$/i.test(path)))
    return type === null ? 4 : 3;
  if (/\.(json|xml|toml|ya?ml)$|(^|\/)(tests?[/_.]|setup\.py$)/i.test(path)) return 2;
  return /^main\./i.test(nameOf(path)) ? 0 : 1;
}

function byRank(files: readonly AttemptFile[]): AttemptFile[] {
  return files
    .map((file) => ({ file, rank: rankOf(file), depth: file.path.split("/").length }))
    .sort((a, b) => a.rank - b.rank || a.depth - b.depth || byName(a.file.path, b.file.path))
    .map(({ file }) => file);
}

/** The file to open first. */
export function likelyStart(files: readonly AttemptFile[]): AttemptFile | undefined {
  return byRank(files.filter(({ leftOutWith }) => leftOutWith === null))[0];
}

interface FileTreeProps {
  readonly files: readonly AttemptFile[];
  readonly current: AttemptFile | undefined;
  readonly notes: readonly PlacedNote[];
  readonly changes: ReadonlyMap<string, FileChange> | undefined;
  readonly onOpen: (file: AttemptFile) => void;
}

export function FileTree(props: FileTreeProps) {
  const { files, notes } = props;
  const own = files.filter(({ leftOutWith }) => leftOutWith === null);
  // A file with a note is always listed.
  const shown = new Set([
    ...(own.length > filesMax ? byRank(own).slice(0, filesMax) : own),
    ...notes.map(({ file }) => file),
  ]);
  const leftOut = files.filter((file) => !shown.has(file));
  const named = [...Map.groupBy(leftOut, ({ leftOutWith }) => leftOutWith ?? "")]
    .filter(([name]) => name !== "")
    .map(([name, { length }]) => ({ name, count: length }))
    .sort((one, other) => other.count - one.count)
    .slice(0, leftOutNamesMax);
  const others = named.reduce((rest, { count }) => rest - count, leftOut.length);
  return (
    <nav className="code-tree" aria-label={text("code.files")}>
      <div dir="ltr">
        <FolderItems {...props} files={[...shown]} folder="" />
      </div>
      {leftOut.length > 0 && (
        <details className="code-left-out faint">
          <summary>
            <Icon name="down" />
            {text("code.leftOut")} · {text("code.fileCount", { count: leftOut.length })}
          </summary>
          <ul>
            {[...named, ...(others > 0 ? [{ name: text("code.tooMany"), count: others }] : [])].map(
              ({ name, count }) => (
                <li key={name}>
                  <bdi>{name}</bdi> · {text("code.fileCount", { count })}
                </li>
              ),
            )}
          </ul>
          <p>{text("code.leftOutHint")}</p>
        </details>
      )}
    </nav>
  );
}

interface FolderProps extends FileTreeProps {
  /** The path that all of `files` start with. */
  readonly folder: string;
}

const nextFolder = ({ path }: AttemptFile, folder: string) =>
  /^[^/]*\//.exec(path.slice(folder.length))?.[0] ?? "";

function FolderItems(props: FolderProps) {
  const { files, folder, current, notes, changes, onOpen } = props;
  const groups = Map.groupBy(files, (file) => nextFolder(file, folder));
  const folders = [...groups].filter(([name]) => name !== "").sort(([one], [other]) => byName(one, other));
  return (
    <ul>
      {folders.map(([name, inside]) => (
        <Folder key={name} {...props} files={inside} />
      ))}
      {(groups.get("") ?? [])
        .sort((one, other) => byName(one.path, other.path))
        .map((file) => {
          const count = notes.filter((note) => isOn(note, file)).length;
          const change = changes?.get(file.key);
          return (
            <li key={file.key}>
              <button type="button" aria-current={file === current} onClick={() => onOpen(file)}>
                <Icon name="file" />
                <span className="grow">{nameOf(file.path)}</span>
                {change !== undefined && (
                  <Mark kind={change} sign={changeSigns[change]} label={text(`code.change.${change}`)} />
                )}
                {count > 0 && <Mark kind="notes" sign={count} label={text("notes.count", { count })} />}
              </button>
            </li>
          );
        })}
    </ul>
  );
}

/** The folder in `props.folder` that holds `props.files`. Folders that only hold one other are one row, like `src/main/java`. */
function Folder(props: FolderProps) {
  const { files, current, changes } = props;
  const [isToggled, setToggled] = useState<boolean>();
  let common = files[0]?.path ?? "";
  for (const { path } of files)
    while (!path.startsWith(common) || !common.endsWith("/"))
      common = common.slice(0, common.lastIndexOf("/", common.length - 2) + 1);
  const isOpen = isToggled ?? (files.length <= openFilesMax || files.some((file) => file === current));
  return (
    <li>
      <button type="button" aria-expanded={isOpen} onClick={() => setToggled(!isOpen)}>
        <Icon name="down" />
        <span className="grow">{common.slice(props.folder.length, -1)}</span>
        {!isOpen && files.some(({ key }) => changes?.has(key)) && (
          <Mark kind="changed" sign={changeSigns.changed} label={text("code.change.changed")} />
        )}
      </button>
      {isOpen && <FolderItems {...props} folder={common} />}
    </li>
  );
}

interface MarkProps {
  readonly kind: FileChange | "notes";
  readonly sign: string | number;
  readonly label: string;
}

function Mark({ kind, sign, label }: MarkProps) {
  return (
    <span className="code-mark" data-kind={kind} role="img" aria-label={label} title={label}>
      {sign}
    </span>
  );
}
