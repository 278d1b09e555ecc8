/** The changes of setup that fix lessons. */
import { optionName } from '../../targets/modelOptions.ts';
import type { Fix } from './lesson.ts';

export const withoutBug: Fix = {
  label: { en: 'without the planted bug', es: 'sin el error introducido' },
  apply: ({ bug: _bug, ...setup }) => setup,
};

/** Replaces an option that the setup has, given as `name=value`. */
export function withOption(pair: string): Fix {
  return {
    label: { en: `\`${pair}\``, es: `\`${pair}\`` },
    apply: (setup) => ({
      ...setup,
      set: setup.set.map((old) => (optionName(old) === optionName(pair) ? pair : old)),
    }),
  };
}
