import { QrCode } from "../../../ui/qr-code.tsx";

export function TotpQr({ uri, label }: { readonly uri: string; readonly label: string }) {
  return <QrCode text={uri} label={label} className="totp-qr" />;
}
