/** The address of a quiz's page. */
export function quizPath(quiz: { readonly courseId: string; readonly quizId: string }): string {
  return `/courses/${quiz.courseId}/quizzes/${quiz.quizId}`;
}
