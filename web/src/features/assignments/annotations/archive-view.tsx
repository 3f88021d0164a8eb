/** Shows the text files in a ZIP archive one after the other, so that graders can comment on the lines of code. */
import { useQuery } from "@tanstack/react-query";
import { Loaded } from "../../../app/frame/loaded.tsx";
import type { MaterialFile } from "../../../client/contract.ts";
import { bytesOf } from "../../../shared/files/file-bytes.ts";
import { Sheet } from "../../../shared/sheet.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { text } from "../../../ui/text.ts";
import { TextLines } from "../../materials/documents/text-lines.tsx";

/** Larger archives can only be downloaded. */
export const archiveBytesMax = 20_000_000;
const [fileBytesMax, textBytesMax, filesMax] = [200_000, 1_000_000, 200];

/** Notes point into this text by offset, so what is shown for an archive must never change. */
async function textFilesIn(archive: Uint8Array) {
  const { unzipSync } = await import("fflate");
  let [count, bytes] = [0, 0];
  const entries = unzipSync(archive, {
    filter({ name, size, originalSize }) {
      if (/(^|\/)(\.|__MACOSX\/|node_modules\/)|\/$/.test(name)) return false;
      const larger = Math.max(size, originalSize);
      const fits = ++count <= filesMax && larger <= fileBytesMax && bytes + larger <= textBytesMax;
      if (fits) bytes += larger;
      return fits;
    },
  });
  const files = Object.entries(entries)
    .filter(([, content]) => !content.includes(0))
    .map(([path, content]) => ({ path, source: new TextDecoder().decode(content) }));
  // A folder around everything is often named after the student, whose name may be hidden.
  const top = /^[^/]+\//.exec(files[0]?.path ?? "")?.[0] ?? "";
  const skipped = files.every(({ path }) => path.startsWith(top)) ? top.length : 0;
  return {
    files: files.map((file) => ({ ...file, path: file.path.slice(skipped) })),
    isComplete: files.length === count,
  };
}

interface ArchiveViewProps {
  readonly file: MaterialFile;
  readonly title: string;
  readonly getUrl: () => Promise<string>;
}

export function ArchiveView({ file, title, getUrl }: ArchiveViewProps) {
  const content = useQuery({
    queryKey: ["archive text", file.sha256],
    staleTime: Number.POSITIVE_INFINITY,
    async queryFn({ signal }) {
      const archive = new Uint8Array(await bytesOf(getUrl)(null, signal));
      return textFilesIn(archive).catch(() => ({ files: [], isComplete: false }));
    },
  });
  return (
    <section className="reader-body" tabIndex={0} aria-label={title}>
      <Loaded of={content} lines={8}>
        {({ files, isComplete }) => (
          <>
            {!isComplete && <Notice>{text("notes.partOfArchive")}</Notice>}
            <Sheet kind="text">
              <div className="stack">
                {files.map(({ path, source }) => (
                  <div key={path}>
                    <p className="item-title">{path}</p>
                    <TextLines source={source} isNumbered />
                  </div>
                ))}
              </div>
            </Sheet>
          </>
        )}
      </Loaded>
    </section>
  );
}
