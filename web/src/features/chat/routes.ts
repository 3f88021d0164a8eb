/** The addresses of the pages in this folder. */
import { createRoute, lazyRouteComponent } from "@tanstack/react-router";
import { column, course } from "../../app/frame/layouts.tsx";

const ChatPage = lazyRouteComponent(() => import("./rooms/chat-page.tsx"), "ChatPage");

export const chatRoutes = [
  createRoute({ getParentRoute: () => course, path: "chat", component: ChatPage }),
  createRoute({ getParentRoute: () => course, path: "chat/$roomId", component: ChatPage }),
  createRoute({
    getParentRoute: () => column,
    path: "chat-settings",
    component: lazyRouteComponent(() => import("./rooms/chat-settings.tsx"), "ChatSettingsPage"),
  }),
] as const;
