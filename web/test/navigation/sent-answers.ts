/** For tests that hold up or wait for the request with which a page loads a change. */
import type { Page } from "playwright-core";

/** Makes the page load each change with a request, as it does with long answers. Call this before it opens. */
export function withoutSentAnswers(page: Page): Promise<void> {
  return page.routeWebSocket("**/live?*", (socket) => {
    socket.connectToServer().onMessage((message) => {
      const { answer: _, ...rest } = JSON.parse(String(message));
      socket.send(JSON.stringify(rest));
    });
  });
}
