/** A student's ways into and out of Safe Exam Browser. */
import { examCookieName, examPath } from "../../../../../src/shared/exam-browser.ts";
import { useRead } from "../../../client/data.ts";
import { text } from "../../../ui/text.ts";
import "../attempts/messages.ts";

const isInExamBrowser = document.cookie.includes(`${examCookieName}=`);

// A link in a question or an essay would lead to the open web, with no way back.
if (isInExamBrowser)
  addEventListener(
    "click",
    (event) => {
      const link = event.target instanceof Element ? event.target.closest("a") : null;
      if (link !== null && link.origin !== location.origin) event.preventDefault();
    },
    { capture: true },
  );

export function OpenExamBrowser({ quizId }: { readonly quizId: string }) {
  const config = examPath(quizId, "config.seb");
  if (isInExamBrowser) return <p>{text("take.examBrowser.otherSettings")}</p>;
  return (
    <div className="stack">
      <p>{text("take.examBrowser.hint")}</p>
      <div className="row">
        <a className="button" data-look="primary" href={location.origin.replace("http", "seb") + config}>
          {text("take.examBrowser.open")}
        </a>
        <a href="https://safeexambrowser.org/download_en.html" rel="noreferrer">
          {text("take.examBrowser.install")}
        </a>
        <a href={config} download>
          {text("take.examBrowser.config")}
        </a>
      </div>
    </div>
  );
}

export function QuitExamBrowser({ quizId }: { readonly quizId: string }) {
  return isInExamBrowser && <QuitLink quizId={quizId} />;
}

/** This link quits Safe Exam Browser without the proctor's password, so it's hidden while any attempt is open. */
function QuitLink({ quizId }: { readonly quizId: string }) {
  const mine = useRead("quizzes.getMyAttempts", { quizId }).data;
  if (!mine?.attempts.every(({ submittedAt }) => submittedAt !== null)) return null;
  return (
    <div>
      <a className="button" data-look="plain" href={examPath(quizId, "quit")}>
        {text("take.examBrowser.quit")}
      </a>
    </div>
  );
}
