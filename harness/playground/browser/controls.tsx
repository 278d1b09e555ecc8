/** The form controls that the panels share. */
import type { ComponentChildren, JSX } from 'preact';
import { useMemo } from 'preact/hooks';

interface ButtonProps {
  readonly onClick: () => void;
  readonly isEnabled?: boolean;
  readonly isPrimary?: boolean;
  readonly children: ComponentChildren;
}

/** Uses `aria-disabled`, because a `disabled` button loses the keyboard's focus. */
export function Button({ onClick, isEnabled = true, isPrimary = false, children }: ButtonProps): JSX.Element {
  return (
    <button
      class={isPrimary ? 'primary' : undefined}
      aria-disabled={!isEnabled}
      onClick={() => isEnabled && onClick()}
    >
      {children}
    </button>
  );
}

export interface SelectProps<Value extends string | number> {
  readonly label: string;
  readonly value: Value;
  readonly values: readonly Value[];
  readonly nameOf?: (value: Value) => string;
  readonly onChange: (value: Value) => void;
  readonly class?: string;
}

export function Select<Value extends string | number>(props: SelectProps<Value>): JSX.Element {
  const { label, value, nameOf = String, onChange } = props;
  // A link may hold a valid setting that is not on offer.
  const values = props.values.includes(value) ? props.values : [...props.values, value];
  return (
    <select
      class={props.class}
      aria-label={label}
      value={value}
      onInput={({ currentTarget }) => onChange(values[currentTarget.selectedIndex] ?? value)}
    >
      {values.map((one) => (
        <option key={one} value={one}>
          {nameOf(one)}
        </option>
      ))}
    </select>
  );
}

/** For a fixed list in a panel that is rendered for every frame. Rendering resets the choice in a list that is open. */
export function SteadySelect<Value extends string | number>(props: SelectProps<Value>): JSX.Element {
  return useMemo(() => <Select {...props} />, [props.label, props.value]);
}

export function classes(...names: readonly (string | false | undefined)[]): string {
  return names.filter(Boolean).join(' ');
}
