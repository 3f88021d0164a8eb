/** The signed receipt that proves what a student submitted and when. */
import type { SubmissionReceipt } from "../../../client/contract.ts";
import { fullDateTimeIn } from "../../../shared/dates/course-dates.ts";
import { Button } from "../../../ui/button.tsx";
import { bytesText } from "../../../ui/elements.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { saveFile } from "../../../ui/save-file.ts";
import { text } from "../../../ui/text.ts";
import { toast } from "../../../ui/toast.tsx";

export function Receipt(props: { readonly receipt: SubmissionReceipt; readonly timeZone: string }) {
  const { receipt, timeZone } = props;
  const when = fullDateTimeIn(receipt.receivedAt, timeZone);
  return (
    <Notice tone="good" title={text("submit.receipt")}>
      <p className="soft">{text("submit.receiptLine", { attempt: receipt.attempt, when })}</p>
      {receipt.files.map(({ fileName, bytes, sha256 }) => (
        <p key={`${fileName} ${sha256}`}>
          {fileName} · {bytesText(bytes)}
        </p>
      ))}
      {receipt.textSha256 !== null && <p>{text("submit.withText")}</p>}
      <details>
        <summary>{text("submit.showReceipt")}</summary>
        <div className="stack-tight">
          <p className="faint">{text("submit.receiptKeep")}</p>
          <SignedReceipt
            receipt={receipt.receipt}
            name={`receipt-${receipt.submissionId}-${receipt.attempt}`}
            json={receipt}
          />
        </div>
      </details>
    </Notice>
  );
}

export interface SignedReceiptProps {
  /** The signed text. */
  readonly receipt: string;
  /** The file name without its extension. */
  readonly name: string;
  readonly json?: object;
}

export function SignedReceipt({ receipt, name, json }: SignedReceiptProps) {
  return (
    <>
      <pre className="receipt-text">{receipt}</pre>
      <div className="row">
        <Button
          icon="copy"
          onPress={() =>
            void navigator.clipboard.writeText(receipt).then(
              () => toast(text("submit.copied")),
              () => save(receipt, `${name}.txt`),
            )
          }
        >
          {text("submit.copy")}
        </Button>
        <Button icon="download" onPress={() => save(receipt, `${name}.txt`)}>
          {text("submit.save")}
        </Button>
        {json !== undefined && (
          <Button look="quiet" onPress={() => save(JSON.stringify(json, null, 2), `${name}.json`)}>
            {text("submit.saveJson")}
          </Button>
        )}
        <Button look="quiet" onPress={() => printText(receipt)}>
          {text("submit.print")}
        </Button>
      </div>
    </>
  );
}

function save(content: string, fileName: string): void {
  saveFile(new Blob([content], { type: "text/plain" }), fileName);
}

/** Prints only the receipt, from a temporary frame. */
function printText(content: string): void {
  const frame = document.createElement("iframe");
  frame.hidden = true;
  document.body.append(frame);
  const inside = frame.contentDocument;
  if (inside === null || frame.contentWindow === null) return;
  const block = inside.createElement("pre");
  block.textContent = content;
  block.style.whiteSpace = "pre-wrap";
  block.style.overflowWrap = "anywhere";
  inside.body.append(block);
  frame.contentWindow.addEventListener("afterprint", () => frame.remove());
  frame.contentWindow.print();
}
