/** Connects a field to the draft around it. Separate from draft.tsx, so that the sign-in page stays small. */
import { type ComponentType, createContext, type ReactNode, useContext } from "react";

export interface KeptFieldProps<Value extends string | boolean> {
  readonly field: string;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
  /** False for secrets and confirmations. */
  readonly isKept?: boolean;
  /** Whether `value` is a valid choice now. The options may still be loading. */
  readonly takes?: (value: Value) => boolean;
}

/** The draft of the form around a field. */
export interface DraftAround {
  /** Whether the form began with something that people had typed before. */
  readonly isRestored: boolean;
  /** An invisible component that restores the field's value. */
  readonly Keeper: ComponentType<KeptFieldProps<never>>;
  /** Saves a change, along with the original value. */
  readonly keep: (field: string, value: unknown, before: unknown) => void;
}

export const DraftContext = createContext<DraftAround | null>(null);

/** Returns a function to call on every change, and an element to render in the field. */
export function useKeptField<Value extends string | boolean>(
  props: KeptFieldProps<Value>,
): { readonly change: (value: Value) => void; readonly keeper: ReactNode } {
  const around = useContext(DraftContext);
  const draft = props.isKept === false ? null : around;
  return {
    change(next) {
      draft?.keep(props.field, next, props.value);
      props.onChange(next);
    },
    keeper: draft && <draft.Keeper {...(props as unknown as KeptFieldProps<never>)} />,
  };
}
