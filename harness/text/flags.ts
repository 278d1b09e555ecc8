/** Converts options to the command-line flags that set them. */

type FlagValue = string | number | boolean | readonly string[] | undefined;

/** `timeLimit: 5` becomes `--time-limit 5`. A list repeats its flag, `true` stands alone, and `false` is omitted. */
export function flagArgs<Name extends string>(
  options: Readonly<Partial<Record<NoInfer<Name>, FlagValue>>>,
  names: readonly Name[],
): readonly string[] {
  return names.flatMap((name) => {
    const flag = `--${name.replace(/[A-Z]/g, (capital) => `-${capital.toLowerCase()}`)}`;
    const value: FlagValue = options[name] ?? false;
    if (typeof value === 'boolean') return value ? [flag] : [];
    return [value].flat().flatMap((one) => [flag, String(one)]);
  });
}
