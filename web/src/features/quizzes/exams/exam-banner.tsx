/** Leads back to an exam in a room from the pages that it pauses. */
import { Link, useParams } from "@tanstack/react-router";
import { useRead } from "../../../client/data.ts";
import { text } from "../../../ui/text.ts";
import "../attempts/messages.ts";

export function ExamBanner() {
  const exam = useRead("quizzes.getExamLock", {}).data?.exam;
  const openId = useParams({ strict: false, select: ({ attemptId }) => attemptId });
  if (!exam || exam.attemptId === openId) return null;
  return (
    <section className="connection" aria-label={exam.title}>
      {text("take.locked", { title: exam.title })}{" "}
      <Link to="/courses/$courseId/quizzes/$quizId/take/$attemptId" params={exam}>
        {text("take.backToExam")}
      </Link>
    </section>
  );
}
