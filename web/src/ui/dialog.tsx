/** Dialogs. They keep the focus inside and return it when they close. */

import { type ReactNode, useRef, useState } from "react";
import { Dialog as AriaDialog } from "react-aria-components/Dialog";
import { Heading } from "react-aria-components/Heading";
import { Modal, ModalOverlay } from "react-aria-components/Modal";
import { isRefusal } from "../client/client.ts";
import { useEditing, useOpenDialog } from "../client/live/editing.ts";
import { Button } from "./button.tsx";
import { ErrorNotice } from "./notice.tsx";

export interface DialogProps {
  readonly title: ReactNode;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Use `alertdialog` for things that can't be undone. */
  readonly role?: "dialog" | "alertdialog";
  /** Lets other people's changes appear while it's open. Only for a dialog that sends no version. */
  readonly isLive?: boolean | undefined;
}

export function Dialog({ title, isOpen, onClose, children, role = "dialog", isLive = false }: DialogProps) {
  useEditing(isOpen && !isLive);
  useOpenDialog(isOpen);
  return (
    <ModalOverlay
      className="veil"
      isOpen={isOpen}
      onOpenChange={(open) => {
        if (!open) onClose();
      }}
      // A click outside must not lose what people typed.
      isDismissable={false}
    >
      <Modal className="modal">
        <AriaDialog className="dialog" role={role}>
          <Heading slot="title">{title}</Heading>
          {children}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  );
}

export interface ConfirmDialogProps extends Pick<DialogProps, "isLive"> {
  readonly title: string;
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** What will happen, and what is kept. */
  readonly children: ReactNode;
  readonly confirmLabel: string;
  readonly cancelLabel: string;
  readonly isDanger?: boolean;
  /** Set while there is nothing to confirm. */
  readonly isDisabled?: boolean;
  /** Gets the command's key. If it throws, the dialog stays open and shows the error. */
  readonly onConfirm: (key: string) => Promise<void>;
}

/** Asks before something happens. Cancel comes first. */
export function ConfirmDialog(props: ConfirmDialogProps) {
  return (
    <Dialog
      title={props.title}
      isOpen={props.isOpen}
      onClose={props.onClose}
      role="alertdialog"
      isLive={props.isLive}
    >
      <Confirmation {...props} />
    </Dialog>
  );
}

function Confirmation({
  onClose,
  children,
  confirmLabel,
  cancelLabel,
  isDanger = false,
  isDisabled = false,
  onConfirm,
}: ConfirmDialogProps) {
  const [error, setError] = useState<unknown>(null);
  const [isPending, setPending] = useState(false);
  const key = useRef<string | null>(null);

  async function confirm() {
    setPending(true);
    setError(null);
    key.current ??= crypto.randomUUID();
    try {
      await onConfirm(key.current);
      onClose();
    } catch (failure) {
      // Keep the key only if the outcome is unknown, so that pressing again can't run the command twice.
      if (isRefusal(failure)) key.current = null;
      setError(failure);
    } finally {
      setPending(false);
    }
  }

  return (
    <>
      <div className="stack-tight">{children}</div>
      <ErrorNotice error={error} />
      <div className="dialog-actions">
        <Button onPress={onClose} autoFocus>
          {cancelLabel}
        </Button>
        <Button
          look={isDanger ? "danger" : "primary"}
          isPending={isPending}
          isDisabled={isDisabled}
          onPress={() => void confirm()}
        >
          {confirmLabel}
        </Button>
      </div>
    </>
  );
}
