/** Leads back to an exam in a room from other pages, and brings its messages there. */
import { Link, useParams } from "@tanstack/react-router";
import type { ReadOutput } from "../../../client/contract.ts";
import { useRead } from "../../../client/data.ts";
import { DateTime } from "../../../ui/elements.tsx";
import { text } from "../../../ui/text.ts";
import { tab } from "../attempts/this-tab.ts";
import { NewMessages, usePresence } from "./during-exam.tsx";
import "../attempts/messages.ts";

export function ExamBanner() {
  const exam = useRead("quizzes.getExamLock", {}).data?.exam;
  const openId = useParams({ strict: false, select: ({ attemptId }) => attemptId });
  return exam && exam.attemptId !== openId && <Banner exam={exam} />;
}

function Banner({ exam }: { readonly exam: NonNullable<ReadOutput<"quizzes.getExamLock">["exam"]> }) {
  const status = useRead("quizzes.getAttemptStatus", { attemptId: exam.attemptId, tab }).data;
  usePresence(status?.state === "open" ? exam.quizId : null);
  // Without a status, the exam can't be taken here, so link to the quiz's page, which says what is missing.
  const to = status
    ? "/courses/$courseId/quizzes/$quizId/take/$attemptId"
    : "/courses/$courseId/quizzes/$quizId/{-$section}";
  return (
    <section className="connection" aria-label={exam.title}>
      {text("take.locked", { title: exam.title })}{" "}
      {status?.endsAt != null && (
        <>
          {text("take.endsAt")} <DateTime at={status.endsAt} />{" "}
        </>
      )}
      <Link to={to} params={exam}>
        {text("take.backToExam")}
      </Link>
      {status && <NewMessages messages={status.messages} />}
    </section>
  );
}
