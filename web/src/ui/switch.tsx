/** A switch that takes effect immediately. It shows the new state while that is being saved. */
import { useState } from "react";
import { Switch as AriaSwitch } from "react-aria-components/Switch";

export interface SwitchProps {
  /** Read aloud by screen readers. */
  readonly label: string;
  readonly tooltip: string;
  readonly isOn: boolean;
  /** Reports its own errors. Afterwards, the switch shows `isOn` again. */
  readonly onChange: (isOn: boolean) => Promise<void>;
}

export function Switch({ label, tooltip, isOn, onChange }: SwitchProps) {
  const [wanted, setWanted] = useState<boolean | null>(null);
  function change(next: boolean) {
    if (wanted !== null) return;
    setWanted(next);
    void onChange(next).finally(() => setWanted(null));
  }
  return (
    <AriaSwitch className="switch" aria-label={label} isSelected={wanted ?? isOn} onChange={change}>
      <span className="switch-track" title={tooltip} />
    </AriaSwitch>
  );
}
