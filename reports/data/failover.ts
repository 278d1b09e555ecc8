/** The changes of leader, as summaries and reports state them. */
import {
  holdLimitSeconds,
  type FailoverReport,
  type UntestedReason,
} from '../../harness/contract/failover.ts';
import type { Language } from '../../harness/contract/language.ts';
import type { Validity } from '../../harness/contract/verdict.ts';
import { duration } from './format.ts';

interface FailoverWords extends Record<Exclude<UntestedReason, 'kept' | 'kept-keys'>, string> {
  readonly changes: string;
  readonly unseen: string;
  readonly untested: string;
  readonly kept: (seconds: number) => string;
  readonly 'kept-keys': (seconds: number) => string;
  readonly served: (time: string) => string;
}

const failoverWords: Readonly<Record<Language, FailoverWords>> = {
  en: {
    changes: 'leader changes',
    unseen: 'not visible',
    untested: 'failover was not tested',
    served: (time) => `each node was taken away, and the others accepted a write within ${time}`,
    kept: (seconds) => `no node took over in ${seconds} s without the leader`,
    'kept-keys': (seconds) => `no key of an absent node was seen to be written elsewhere in ${seconds} s`,
    'one-writer':
      'clients write only at the first node. If another can take over, remove "writes" from "api"',
    'too-short': 'no fault lasted until one',
    'fixed-leader': 'none is claimed with these nodes and options',
    unstated:
      'the manifest does not say whether another node takes over. A run that leaves the faults and their timing to Ordeal finds out',
    'own-timing': 'the given schedule or time limit brought none',
    'no-leader': 'no leader was identified',
    'no-fault': 'no fault could be held on the leader',
  },
  es: {
    changes: 'cambios de líder',
    unseen: 'no visibles',
    untested: 'no se probó el relevo del líder',
    served: (time) => `se apartó cada nodo, y los demás aceptaron una escritura en ${time} como mucho`,
    kept: (seconds) => `ningún nodo lo sustituyó en ${seconds} s de ausencia`,
    'kept-keys': (seconds) =>
      `no se vio que ninguna clave de un nodo ausente se escribiera en otro en ${seconds} s`,
    'one-writer':
      'los clientes solo escriben en el primer nodo. Si otro puede sustituirlo, quita "writes" de "api"',
    'too-short': 'ningún fallo duró lo suficiente',
    'fixed-leader': 'no se declara ninguno con estos nodos y opciones',
    unstated:
      'el manifiesto no dice si otro nodo lo sustituye. Lo averigua una ejecución que deje a Ordeal elegir los fallos y su duración',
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
  if (failover === undefined || failover.isSingleNode) return [];
  const words = failoverWords[language];
  const {
    leaderChanges,
    untested,
    isLeaderUnknown,
    servedWithinMs,
    awaySeconds = holdLimitSeconds,
  } = failover;
  if (untested !== undefined && valid !== true) return [];
  const parts = [isLeaderUnknown ? words.unseen : `${leaderChanges}`];
  if (servedWithinMs !== undefined) parts.push(words.served(duration(servedWithinMs * 1e6, language)));
  const why = untested && words[untested];
  if (why !== undefined) parts.push(`${words.untested}: ${typeof why === 'string' ? why : why(awaySeconds)}`);
  return [{ name: words.changes, value: parts.join('; ') }];
}

export function failoverLines(judged: Judged, language: Language): readonly string[] {
  return failoverFacts(judged, language).map(({ name, value }) => `  ${name}: ${value}`);
}
