/** The line of a summary that counts the changes of leader. */
import { holdLimitSeconds, type FailoverReport, type UntestedReason } from '../contract/failover.ts';
import type { Language } from '../contract/language.ts';
import type { Validity } from '../contract/verdict.ts';

const failoverWords: Readonly<Record<Language, Record<UntestedReason | 'changes' | 'untested', string>>> = {
  en: {
    changes: 'leader changes',
    untested: 'failover was not tested',
    kept: `no node took over in ${holdLimitSeconds} s without the leader`,
    'too-short': 'no fault lasted until one',
    'fixed-leader': 'no other node can take over',
    'own-timing': 'the given schedule or time limit brought none',
    'no-leader': 'no leader was identified',
    'no-fault': 'no fault could be held on the leader',
  },
  es: {
    changes: 'cambios de líder',
    untested: 'no se probó el relevo del líder',
    kept: `ningún nodo lo sustituyó en ${holdLimitSeconds} s de ausencia`,
    'too-short': 'ningún fallo duró lo suficiente',
    'fixed-leader': 'ningún otro nodo puede sustituirlo',
    'own-timing': 'no se dio con el calendario o la duración indicados',
    'no-leader': 'no se identificó ningún líder',
    'no-fault': 'ningún fallo podía mantenerlo apartado',
  },
};

export function failoverLines(
  { failover, valid }: { readonly failover?: FailoverReport; readonly valid: Validity },
  language: Language,
): readonly string[] {
  if (failover === undefined) return [];
  const words = failoverWords[language];
  const { leaderChanges, untested } = failover;
  const count = `  ${words.changes}: ${leaderChanges}`;
  if (untested === undefined) return [count];
  return valid === true ? [`${count}; ${words.untested}: ${words[untested]}`] : [];
}
