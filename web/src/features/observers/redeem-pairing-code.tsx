/** Lets people observe a student with the student's code. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { CallError } from "../../client/client.ts";
import { useCommand } from "../../client/data.ts";
import { refusedField } from "../../shared/refused-field.ts";
import { Button } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { DialogActions } from "../../ui/forms/dialog-actions.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { Form } from "../../ui/forms/form.tsx";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

export function UsePairingCode() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button icon="key" onPress={() => setOpen(true)}>
        {text("observed.useCode")}
      </Button>
      <Dialog title={text("observers.redeemTitle")} isOpen={isOpen} onClose={() => setOpen(false)}>
        <p className="soft">{text("observers.redeemLead")}</p>
        <RedeemForm onClose={() => setOpen(false)} />
      </Dialog>
    </>
  );
}

function RedeemForm({ onClose }: { readonly onClose: () => void }) {
  const { run } = useCommand("observers.redeemPairingCode");
  const navigate = useNavigate();

  async function redeem(fields: Readonly<Record<string, string>>, key: string) {
    const { student } = await run({ code: fields.code ?? "" }, key).catch((error: unknown) => {
      throw error instanceof CallError && error.code === "unknown_pairing_code"
        ? refusedField(error, "code", text("observers.unknown"))
        : error;
    });
    onClose();
    toast(text("observers.redeemed", { name: student.name }));
    await navigate({ to: "/students/$studentId", params: { studentId: student.personId } });
  }

  return (
    <Form draft={null} onSubmit={redeem}>
      {({ isPending }) => (
        <>
          <TextField
            label={text("observers.code")}
            name="code"
            placeholder="ABCDE-23456"
            autoComplete="one-time-code"
            spellCheck="false"
            maxLength={40}
            isCode
            isRequired
            autoFocus
          />
          <DialogActions isPending={isPending} onCancel={onClose}>
            {text("observers.redeem")}
          </DialogActions>
        </>
      )}
    </Form>
  );
}
