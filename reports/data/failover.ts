/** The changes of leader, as summaries and reports state them. */
import {
  holdLimitSeconds,
  type FailoverReport,
  type UntestedReason,
} from '../../harness/contract/failover.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Validity } from '../../harness/contract/verdict.ts';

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

interface Judged {
  readonly failover?: FailoverReport;
  readonly valid: Validity;
}

interface FailoverFact {
  readonly name: string;
  readonly value: string;
}

/** At most one. Only a pass needs to say that failover was not tested. */
export function failoverFacts({ failover, valid }: Judged, language: Language): readonly FailoverFact[] {
  if (failover === undefined) return [];
  const words = failoverWords[language];
  const { leaderChanges, untested } = failover;
  if (untested !== undefined && valid !== true) return [];
  const note = untested === undefined ? '' : `; ${words.untested}: ${words[untested]}`;
  return [{ name: words.changes, value: `${leaderChanges}${note}` }];
}

export function failoverLines(judged: Judged, language: Language): readonly string[] {
  return failoverFacts(judged, language).map(({ name, value }) => `  ${name}: ${value}`);
}
