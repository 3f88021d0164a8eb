/** The state of the search index and the embedding model, for admins. */

import { Loaded } from "../../app/frame/loaded.tsx";
import { useRead } from "../../client/data.ts";
import { bytesText } from "../../ui/elements.tsx";
import { Notice } from "../../ui/notice.tsx";
import { ProgressBar } from "../../ui/progress.tsx";
import { text } from "../../ui/text.ts";
import "./messages.ts";

export function IndexState() {
  const index = useRead("search.getIndexState", {});
  return (
    <div className="section">
      <h2>{text("search.index.title")}</h2>
      <Loaded of={index}>
        {({ model, modelProblem, entries, entriesWithoutVector, queuedFiles, failedFiles, bytes }) => (
          <>
            {modelProblem !== null && (
              <Notice tone="warm" title={text("search.index.wordsOnly")}>
                <p>{modelProblem}</p>
              </Notice>
            )}
            <dl className="facts">
              <dt>{text("search.index.model")}</dt>
              <dd>{model ?? text("search.index.off")}</dd>
              <dt>{text("search.index.size")}</dt>
              <dd>{text("search.index.passages", { count: entries, size: bytesText(bytes) })}</dd>
              <dt>{text("search.index.files")}</dt>
              <dd>
                {queuedFiles + failedFiles === 0
                  ? text("search.index.allRead")
                  : text("search.index.unread", { queuedFiles, failedFiles })}
              </dd>
            </dl>
            {model !== null && modelProblem === null && entriesWithoutVector > 0 && (
              <ProgressBar
                label={text("search.index.embedding")}
                percent={100 * (1 - entriesWithoutVector / entries)}
              />
            )}
          </>
        )}
      </Loaded>
    </div>
  );
}
