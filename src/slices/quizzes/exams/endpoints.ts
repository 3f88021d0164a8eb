/** What Safe Exam Browser opens before anyone has signed in: its settings, and the page that it starts with. */
import { z } from "zod";
import {
  type Endpoint,
  type EndpointRequest,
  escapeHtml,
  htmlPage,
  redirectTo,
} from "#kernel/declare/endpoint.ts";
import { denyNotFound, refusalOfDecision, systemOnly } from "#kernel/declare/policy.ts";
import { configKeyHeader, examCookieName, examPath } from "#shared/exam-browser.ts";
import { quizzesByIds } from "../quiz/quizzes.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { configFileOf } from "./exam-browser.ts";

/** Anyone with the link gets this, so it has no text of the quiz. */
export const getExamConfig = operation({
  name: "quizzes.getExamConfig",
  summary: "Returns the settings of Safe Exam Browser for a published quiz.",
  kind: "read",
  input: z.strictObject({ quizId: quizIdField, publicUrl: z.string().max(2_000) }),
  output: z.object({ courseId: z.string(), file: z.string() }),
  policy: systemOnly,
  async handle({ input, db }) {
    const [quiz] = await quizzesByIds(db, [input.quizId]);
    if (quiz?.published !== true || !quiz.requires_exam_browser)
      throw refusalOfDecision(denyNotFound("quiz"));
    return { courseId: quiz.course_id, file: configFileOf(quiz, input.publicUrl) };
  },
});

const configFor = ({ call, params: { quizId = "" }, services }: EndpointRequest) =>
  call(getExamConfig, { quizId, publicUrl: services.publicUrl() });

/**
 * On macOS and iOS, there is no header, and only a page can ask for the hash. A cookie then takes it along with every
 * request, including images and sockets. `updateKeys` calls back by name, so that function must be global.
 */
const startScript = `
const link = document.querySelector("a");
const security = window.SafeExamBrowser?.security;
const hashOfPage = () => [link.dataset.hash, security?.configKey].find((each) => each?.length === 64);
function openQuiz() {
  if (hashOfPage()) document.cookie = "${examCookieName}=" + link.dataset.course + "." + hashOfPage() + ";path=/;samesite=lax";
  location.replace(link.href);
}
if (security && !hashOfPage()) security.updateKeys(openQuiz);
else openQuiz();`;

export const examEndpoints: Endpoint[] = [
  {
    path: examPath(":quizId", "config.seb"),
    methods: ["GET", "HEAD"],
    handle: async (request) => ({
      status: 200,
      headers: {
        "content-type": "application/seb",
        "content-disposition": 'attachment; filename="config.seb"',
      },
      body: (await configFor(request)).file,
    }),
  },
  {
    path: examPath(":quizId", "start"),
    methods: ["GET"],
    async handle(request) {
      const { courseId } = await configFor(request);
      const path = escapeHtml(`/courses/${courseId}/quizzes/${request.params.quizId}`);
      const hash = escapeHtml(request.header(configKeyHeader) ?? "");
      const body = `<a href="${path}" data-course="${escapeHtml(courseId)}" data-hash="${hash}">Continue</a>`;
      return htmlPage({ title: "Continue", body, script: startScript });
    },
  },
  // Safe Exam Browser quits instead of loading this, so only other browsers arrive here.
  { path: examPath(":quizId", "quit"), methods: ["GET"], handle: async () => redirectTo("/") },
];
