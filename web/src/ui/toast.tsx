/** Short messages after an action, often with an undo button. */
import type { ReactNode } from "react";
import {
  UNSTABLE_Toast as AriaToast,
  Text,
  UNSTABLE_ToastContent as ToastContent,
  UNSTABLE_ToastQueue as ToastQueue,
  UNSTABLE_ToastRegion as ToastRegion,
} from "react-aria-components/Toast";
import { Button, IconButton } from "./button.tsx";
import { text } from "./text.ts";

interface ToastMessage {
  readonly message: ReactNode;
  readonly undo?: () => void;
}

const queue = new ToastQueue<ToastMessage>({ maxVisibleToasts: 1 });
/** Long enough to read the message and reach for "Undo". */
const plainMs = 6_000;
const undoMs = 15_000;

/** Replaces the previous message, so there's only ever one. With `stays`, it is there until people close it. */
export function toast(message: ReactNode, undo?: () => void, { stays = false } = {}): void {
  for (const { key } of queue.visibleToasts) queue.close(key);
  queue.add(undo ? { message, undo } : { message }, stays ? {} : { timeout: undo ? undoMs : plainMs });
}

export function Toasts() {
  return (
    <ToastRegion queue={queue} className="toasts" aria-label={text("toasts")}>
      {({ toast: each }) => (
        <AriaToast toast={each} className="toast">
          <ToastContent className="grow">
            <Text slot="title">{each.content.message}</Text>
          </ToastContent>
          {each.content.undo && (
            <Button
              look="quiet"
              slot={null}
              onPress={() => {
                each.content.undo?.();
                queue.close(each.key);
              }}
            >
              {text("undo")}
            </Button>
          )}
          <IconButton icon="close" slot="close" label={text("close")} />
        </AriaToast>
      )}
    </ToastRegion>
  );
}

/** Why something failed, for a toast. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : "";
}
