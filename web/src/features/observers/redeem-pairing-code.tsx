/** Lets people observe a student with the student's code. */
import { useNavigate } from "@tanstack/react-router";
import { useState } from "react";
import { CallError } from "../../client/client.ts";
import { useCommand } from "../../client/data.ts";
import { FormDialog } from "../../shared/form-dialog.tsx";
import { refusedField } from "../../shared/refused-field.ts";
import { Button } from "../../ui/button.tsx";
import { TextField } from "../../ui/forms/fields.tsx";
import { formFor, type ValuesOf } from "../../ui/forms/form-for.ts";
import { text } from "../../ui/text.ts";
import { toast } from "../../ui/toast.tsx";
import "./messages.ts";

const form = formFor("observers.redeemPairingCode", ["code"]);

export function UsePairingCode() {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button icon="key" onPress={() => setOpen(true)}>
        {text("observed.useCode")}
      </Button>
      {isOpen && <RedeemForm onClose={() => setOpen(false)} />}
    </>
  );
}

function RedeemForm({ onClose }: { readonly onClose: () => void }) {
  const { run } = useCommand("observers.redeemPairingCode");
  const navigate = useNavigate();

  async function redeem(fields: ValuesOf<typeof form>, key: string) {
    const { student } = await run(fields, key).catch((error: unknown) => {
      throw error instanceof CallError && error.code === "unknown_pairing_code"
        ? refusedField(error, form.field("code"), text("observers.unknown"))
        : error;
    });
    toast(text("observers.redeemed", { name: student.name }));
    await navigate({ to: "/students/$studentId", params: { studentId: student.personId } });
  }

  return (
    <FormDialog
      form={form}
      title={text("observers.redeemTitle")}
      onClose={onClose}
      submitLabel={text("observers.redeem")}
      draft={null}
      onSubmit={redeem}
    >
      <p className="soft">{text("observers.redeemLead")}</p>
      <TextField
        {...form.field("code")}
        label={text("observers.code")}
        placeholder="ABCDE-23456"
        autoComplete="one-time-code"
        spellCheck="false"
        isCode
        autoFocus
      />
    </FormDialog>
  );
}
