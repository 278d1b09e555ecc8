/** Verdicts in Spanish, with the terms used in distributed systems courses: líder, seguidor, quórum, solicitud. */
import type { Json } from '../../harness/base/json.ts';
import type { Band } from '../data/bands.ts';
import { describeRequest, labelOf, valueInWords } from '../data/describe.ts';
import { faultName } from '../data/faultNames.ts';
import { capitalised } from '../data/format.ts';
import { visible, visibleJson } from '../data/text.ts';
import type { LostUpdate } from '../messages/lostUpdate.ts';
import { causesEs } from './causesEs.ts';
import type { Clause } from './clauses.ts';
import { awaitedBy, levelOf, reasonOf } from './expectation.ts';
import { isLongList, isRead, observationOf } from './observations.ts';
import type { Described, FaultSentence, Sentences, WitnessName } from './sentences.ts';
import { stepList } from './stepList.ts';
import type { TestStep } from './steps.ts';
import type { Divergence, Observation, OtherWitness, StaleRead, WrongOutcome, WrongSum } from './witness.ts';

const anomalyNames: Readonly<Record<WitnessName, string>> = {
  'stale read': 'lectura obsoleta',
  'lost write': 'escritura perdida',
  'counter too low': 'contador demasiado bajo',
  'counter too high': 'contador demasiado alto',
  'replicas diverged': 'réplicas divergentes',
  'garbage read': 'lectura de un valor nunca escrito',
  'read of siblings': 'lectura de varias versiones',
  'aborted read': 'lectura de una escritura fallida',
  'request too slow': 'solicitud demasiado lenta',
  'request failed': 'solicitud fallida',
  'replica not repaired': 'réplica no reparada',
  'request not rejected': 'solicitud no rechazada',
};

const nodeOf = ({ node }: Observation): string => node ?? 'un nodo';
const returned = (read: Observation): string =>
  `${nodeOf(read)} devolvió ${valueInWords(read.value)}${levelOf(read, 'es')}`;

function listed(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} y ${words.at(-1)}`;
}

const requestOf = (request: Observation): string => nameOf(request) + levelOf(request, 'es');

function nameOf({ operation: { operation } }: Observation): string {
  const { f, value } = operation.invocation;
  if (f === 'write' || f === 'put') return `la escritura de ${valueInWords(value)}`;
  return f === 'read' ? 'la lectura' : `la operación ${describeRequest(operation)}`;
}

function staleRead({ read, newer, isElement, order }: StaleRead): string {
  const result = isElement ? `${nodeOf(read)} no devolvió ${valueInWords(newer.value)}` : returned(read);
  const node = newer.node !== undefined && newer.node === read.node ? '' : `${nodeOf(newer)} `;
  const known = isRead(newer.operation)
    ? `${node}ya había devuelto el valor más reciente ${valueInWords(newer.value)}`
    : `${node}ya había confirmado ${requestOf(newer)}`;
  switch (order) {
    case 'real-time':
      return `${result} cuando ${known}`;
    case 'session':
      return `${result} cuando ${known} al mismo cliente`;
    case 'causal':
      return `${result} cuando ${known}, que precede causalmente a la lectura`;
    case 'final':
      return `${result} en la lectura final, aunque ${known}`;
  }
}

function wrongSum({ read, side, bound, earlier, isLocal, isFinal }: WrongSum): string {
  const result = `${returned(read)}${isFinal ? ' en la lectura final' : ''}`;
  if (earlier)
    return `${result} cuando ya había devuelto ${valueInWords(earlier.value)}, y el contador solo crece`;
  if (side === 'more') return `${result}, pero las actualizaciones enviadas permiten como máximo ${bound}`;
  return `${result}, pero las actualizaciones ${isLocal ? 'que había confirmado' : 'ya confirmadas'} exigen al menos ${bound}`;
}

function someOf(values: readonly Json[]): string {
  const shown = values.slice(0, values.length > 4 ? 3 : 4).map(valueInWords);
  return listed(shown.length < values.length ? [...shown, `${values.length - 3} más`] : shown);
}

function divergence({ read, other, missing, extra, difference, away }: Divergence): string {
  const values = difference?.parts ?? [read.value, other.value];
  const [own, others] = values.map((value) => (value === undefined ? '(nada)' : valueInWords(value)));
  const place =
    difference === undefined
      ? ''
      : ` en ${visible(difference.path, 80)}, la primera posición en que difieren los valores`;
  if (away !== undefined)
    return `En las lecturas finales, ${nodeOf(read)} devolvió ${others}${place}, pero ${own} mientras ${visible(away, 80)} estaba aislado. La copia a la que recurre es distinta`;
  if (read.node === other.node)
    return missing.length > 0 && isLongList(other.value)
      ? `En las lecturas finales, ${nodeOf(read)} siguió alternando entre listas con y sin ${someOf(missing)}`
      : `En las lecturas finales, ${nodeOf(read)} siguió alternando entre ${own} y ${others}${place}`;
  if (missing.length === 0)
    return `En las lecturas finales, ${nodeOf(read)} devolvió ${own} y ${nodeOf(other)} devolvió ${others}${place}`;
  const reverse = extra.length === 0 ? '' : `. ${nodeOf(other)} no tenía ${someOf(extra)}`;
  return `En las lecturas finales, ${nodeOf(read)} no tenía ${someOf(missing)}, que ${nodeOf(other)} sí devolvió${reverse}`;
}

function duration(ms: number): string {
  return ms < 1000 ? `${Math.round(ms)} ms` : `${(ms / 1000).toFixed(1).replace('.', ',')} s`;
}

function wrongOutcome({ expected, request, seconds }: WrongOutcome): string {
  const node = nodeOf(request);
  if (seconds !== undefined)
    return `${node} completó ${requestOf(request)} demasiado tarde: tardó ${seconds.took} s, límite ${seconds.limit} s`;
  if (expected === 'success')
    return `${node} no completó ${requestOf(request)}${reasonOf(request, ', aunque', 'es')}`;
  const reason = reasonOf(request, ':', 'es');
  if (isRead(request.operation)) return `${returned(request)}, pero debía rechazar la lectura${reason}`;
  return `${node} confirmó ${requestOf(request)}, que debía rechazar${reason}`;
}

function notRepaired(outcome: WrongOutcome): string {
  const { request, update, failsWhenRepeated, isErased, peer = 'Un nodo' } = outcome;
  const awaited = awaitedBy(request);
  const instead = awaited === undefined ? '' : ` en vez de ${valueInWords(awaited)}`;
  const reason = reasonOf(request, ', aunque', 'es');
  if (isErased)
    return `${peer} seguía sin tener ${update ? requestOf(update) : 'la escritura'}${reason}. Sin otra copia que leer, ${returned(request)}`;
  const result = `${returned(request)}${instead}${reason}`;
  if (update === undefined) return result;
  const delay = duration((request.operation.startNs - update.operation.endNs) / 1e6);
  const repeated = failsWhenRepeated ? ', y falló al repetirse' : '';
  return `${result}. La lectura se envió ${delay} después de que ${nodeOf(update)} confirmara ${requestOf(update)}${repeated}`;
}

function witness(described: Described): string {
  switch (described.kind) {
    case 'stale':
      return staleRead(described);
    case 'sum':
      return wrongSum(described);
    case 'diverged':
      return divergence(described);
    case 'garbage':
      if (described.siblings)
        return `${nodeOf(described.read)} devolvió las versiones (siblings) ${someOf(described.siblings)}. Todas se escribieron, pero esta garantía solo admite un valor`;
      if (described.rejected)
        return `${returned(described.read)}, aunque ${nodeOf(described.rejected)} informó que ${requestOf(described.rejected)} había fallado`;
      if (described.probeKey !== undefined)
        return `${returned(described.read)}, que pertenece a otra clave: Ordeal lo escribió en ${described.probeKey}, para comprobar el progreso`;
      return described.written === undefined
        ? `${returned(described.read)}, un valor que nunca se escribió`
        : `${returned(described.read)}, pero el valor escrito era ${valueInWords(described.written)}`;
    case 'outcome':
      return described.expected === 'repair' ? notRepaired(described) : wrongOutcome(described);
  }
}

/** Refers to operations by their diagram labels. */
function otherAnomaly({ observations }: OtherWitness, explanation: string): string {
  const [wrong, ...rest] = observations
    .slice(0, 4)
    .map(({ operation, node }) => `«${labelOf(operation.operation, 60, 'es')}»${node ? ` en ${node}` : ''}`);
  const proof = capitalised(explanation);
  if (wrong === undefined) return proof;
  const others = `${rest.join(', ')}${observations.length > 4 ? ' y otras operaciones' : ''}`;
  return `El resultado de ${wrong} ${rest.length > 0 ? `es incompatible con ${others}` : 'es incorrecto'}. ${proof}`;
}

function fault({
  node,
  templates: [state, start, restart],
  when,
  gapMs,
  subject,
  isBlamed,
}: FaultSentence): string {
  const result = isLongList(subject.value)
    ? `${subject.value.length} elementos`
    : valueInWords(subject.value);
  const read = isBlamed ? 'la lectura' : `la lectura de ${result}`;
  const operation = isRead(subject.operation) ? read : requestOf(subject);
  const gap = duration(Math.max(1, gapMs));
  if (when === 'after') return `${node} ${start} ${gap} después de ${operation}`;
  if (when === 'before') return `${node} ${restart ?? `${state} hasta`} ${gap} antes de ${operation}`;
  return isBlamed ? `${node} ${state}` : `${node} ${state} durante ${operation}`;
}

const lostPower = (nodes: readonly string[]): string =>
  `${nodes.length > 1 ? 'se quedaron' : 'se quedó'} sin energía`;

function clause(fact: Clause): string {
  const nodes = listed(fact.nodes);
  switch (fact.code) {
    case 'reached':
      return `${requestOf(fact.write)} en ${nodeOf(fact.write)} ${fact.nodes.length === 0 ? 'no llegó a ningún otro nodo antes de empezar la lectura' : `llegó a ${nodes}`}`;
    case 'missed':
      return `se envió a ${nodes}, pero no llegó antes de la lectura`;
    case 'paused':
      return `${nodes} ${fact.nodes.length > 1 ? 'estaban en pausa y no procesaron' : 'estaba en pausa y no procesó'} el mensaje antes de la lectura`;
    case 'unsent':
      return `ningún nodo la envió a ${nodes} antes de la lectura`;
    case 'late':
      return `${nodes} no la recibió hasta que la lectura ya estaba en curso`;
    case 'after-ack':
      return `no llegó a ${nodes} hasta después de confirmarse`;
    case 'repeated':
      return `${nodes} la recibió más de una vez`;
    case 'crashed':
      if (fact.unsynced === 'none') return `después ${fact.nodes.length > 1 ? 'cayeron' : 'cayó'} ${nodes}`;
      return `${nodes} ${lostPower(fact.nodes)} ${fact.unsynced === 'this-write' ? 'antes de sincronizarla con el disco' : 'con datos sin sincronizar'}`;
    case 'asked':
      return `la lectura consultó a ${nodes}${fact.answered.length === fact.nodes.length ? '' : fact.answered.length === 0 ? ', sin obtener respuesta' : `, y obtuvo respuesta de ${listed(fact.answered)}`}`;
    case 'lagging-service':
      return `la lectura obtuvo un estado anterior de ${nodes}, lo cual está permitido porque no es linealizable`;
  }
}

function lostUpdate({ key, lost, by }: LostUpdate): string {
  const [one, other] = [lost, by].map((operation) => nodeOf(observationOf(operation)));
  const name = typeof key === 'string' ? visible(key, 40) : visibleJson(key, 40);
  return `${other} leyó ${name}, después ${one} lo actualizó, y después ${other} sobrescribió esa actualización. La suma en ${one} se perdió`;
}

function step(each: TestStep): string {
  if (each.kind === 'other-keys') return `${each.count} actualizaciones de otras claves`;
  if (each.kind === 'omitted') return `${each.count} pasos más`;
  if (each.kind === 'wait') return `esperar ${duration(each.ms)}`;
  if (each.kind === 'operation') {
    const { operation, outcome } = each.observation.operation;
    const text = outcome === 'ok' ? labelOf(operation, 60, 'es') : describeRequest(operation, 'es');
    const key = each.otherKey === undefined ? '' : ` sobre la clave ${each.otherKey}`;
    return `«${text}»${levelOf(each.observation, 'es')}${key} en ${nodeOf(each.observation)}${outcome === 'ok' ? '' : outcome === 'fail' ? ' (falló)' : ' (resultado desconocido)'}`;
  }
  const { fault: name, cutOff, nodes, peers, erases } = each.band;
  if (name === 'exited')
    return each.kind === 'start' ? `${listed(nodes)} termina` : `reiniciar ${listed(nodes)}`;
  if (erases && each.kind === 'stop') return `reiniciar ${listed(nodes)} sin datos`;
  if (name === 'partition' && peers !== undefined)
    return `${each.kind === 'start' ? 'cortar' : 'restaurar'} los enlaces de ${listed(nodes)} a ${listed(peers)}`;
  const [start, stop] = faultSteps[cutOff.length > 0 ? 'isolated' : name] ?? [
    `iniciar ${name} en`,
    `terminar ${name} en`,
  ];
  return `${each.kind === 'start' ? start : stop} ${listed(cutOff.length > 0 ? cutOff : nodes) || 'todos los nodos'}`;
}

function timedFault({ fault: name, cutOff, nodes, peers, fromNs, toNs }: Band): string {
  const targets = listed(cutOff.length > 0 ? cutOff : nodes);
  const [from, to] = [fromNs, toNs].map((timeNs) => (timeNs / 1e9).toFixed(3).replace('.', ','));
  const towards = peers === undefined ? '' : ` hacia ${listed(peers)}`;
  return `${faultName(name, 'es')}${targets && ` en ${targets}`}${towards}, de ${from} a ${to} s`;
}

const faultSteps: Readonly<Record<string, readonly [start: string, stop: string]>> = {
  isolated: ['aislar', 'reconectar'],
  partition: ['cortar enlaces de', 'restaurar los enlaces de'],
  kill: ['matar', 'reiniciar'],
  pause: ['pausar', 'reanudar'],
  clock: ['desfasar el reloj de', 'restaurar el reloj de'],
  slow: ['ralentizar los enlaces de', 'restaurar los enlaces de'],
};

const killed = ['estaba caído', 'cayó', 'cayó y se reinició'] as const;

export const es: Sentences = {
  language: 'es',
  anomalyName: (name) => anomalyNames[name],
  other: otherAnomaly,
  headline: {
    clean: (operations, guarantees) =>
      `${guarantees.length === 0 ? '' : `Cumple ${listed(guarantees)}: `}ninguna violación en ${operations} operaciones`,
    unknown: (why) => (why === undefined ? 'resultado desconocido' : `resultado desconocido: ${why}`),
    unchecked: () => 'no se pudo probar',
    violated: () => 'se encontró una violación',
    violation: (guarantee, anomaly, key) =>
      `No cumple ${guarantee}${anomaly === undefined ? '' : `: ${anomaly}`}${key === undefined ? '' : ` en "${key}"`}`,
    afterPowerLoss: (headline, nodes) => `${headline}, cuando ${listed(nodes)} ${lostPower(nodes)}`,
  },
  witness,
  response: (error) => `Su respuesta fue «${error}»`,
  fault,
  overlapping: (faults, omitted) =>
    [...faults.map(timedFault), ...(omitted > 0 ? [`y ${omitted} más`] : [])].join('; '),
  clause,
  lostUpdate,
  test: (name, steps, mistake) =>
    `${name}${mistake === undefined ? '' : ` busca un programa que ${mistake}`}${steps.length === 0 ? '' : `. ${es.labels.steps}:${stepList(steps, step, ['envió', 'recibió', 'veces'])}`}`,
  breakpoint: ({ f, node, peer, direction, count, name, isResponse }) =>
    `La prueba cuenta los mensajes que ${node} ${direction === 'sent' ? 'envía a' : 'recibe de'} otros nodos durante la operación, y provoca el fallo tras uno de ellos. La ${f === 'read' ? 'lectura' : 'escritura'} se interrumpió después de que ${node} ${direction === 'sent' ? 'enviara' : 'recibiera'} su mensaje ${count} (${isResponse ? 'la respuesta a ' : ''}${name}, ${direction === 'sent' ? 'a' : 'de'} ${peer})`,
  faults: {
    isolated: ['estaba aislado de la mayoría', 'quedó aislado de la mayoría'],
    partition: ['tenía enlaces cortados', 'perdió enlaces con otros nodos'],
    kill: killed,
    'restart-all': killed,
    stop: ['estaba detenido', 'se detuvo', 'se detuvo y se reinició'],
    disk: ['estaba caído', 'se quedó sin energía', 'se quedó sin energía y se reinició'],
    unsynced: [
      'se quedó sin energía y perdió datos sin sincronizar',
      'se quedó sin energía y perdió datos sin sincronizar',
      'se quedó sin energía, perdió datos sin sincronizar y se reinició',
    ],
    'rejoin-empty': ['estaba caído', 'cayó y perdió su disco', 'se reinició con el disco vacío'],
    exited: ['estaba caído', 'terminó de forma inesperada', 'terminó de forma inesperada y se reinició'],
    'held down': [
      'estaba detenido',
      'fue detenido por un fallo de la prueba',
      'fue reiniciado por un fallo de la prueba',
    ],
    'partition-link': ['no podía llegar a {peers}', 'perdió su enlace con {peers}'],
    'slow-link': ['tenía un enlace lento con {peers}', 'pasó a tener un enlace lento con {peers}'],
    'flaky-link': ['tenía un enlace inestable con {peers}', 'pasó a tener un enlace inestable con {peers}'],
    pause: ['estaba en pausa', 'quedó en pausa'],
    membership: ['estaba entrando o saliendo del clúster', 'empezó a entrar o salir del clúster'],
    slow: ['tenía enlaces lentos', 'pasó a tener enlaces lentos'],
    flaky: ['tenía enlaces inestables', 'pasó a tener enlaces inestables'],
    clock: ['tenía el reloj desfasado', 'quedó con el reloj desfasado'],
  },
  causes: causesEs,
  promised: (isPromised, because) =>
    isPromised
      ? `sí (${because}). Antes de reportar un error, repite la prueba para confirmar la violación`
      : `no (${because})`,
  labels: {
    test: 'Prueba',
    steps: 'Sus pasos',
    cause: 'Causa probable',
    fix: 'Solución',
    faults: 'Fallos activos',
    guarantee: 'Garantía',
    promised: 'La base de datos lo promete',
  },
  guarantees: {
    'strict-serializable': 'las transacciones parecen ejecutarse de una en una, en orden de tiempo real',
    'strong-session-serializable':
      'las transacciones parecen ejecutarse de una en una, en el orden de cada cliente',
    serializable: 'las transacciones parecen ejecutarse de una en una',
    'strong-snapshot-isolation': 'una transacción ve todo lo confirmado antes de su inicio',
    'strong-session-snapshot-isolation': 'una transacción ve todo lo que su cliente confirmó antes',
    'snapshot-isolation': 'una transacción lee de una sola instantánea, y no se pierde ninguna actualización',
    'transactional-causal':
      'una transacción ve a las demás completas, junto con todo aquello de lo que dependen',
    'read-atomic': 'una transacción ve todas las escrituras de otra, o ninguna',
    'read-committed': 'una transacción solo ve escrituras confirmadas',
    'read-uncommitted': 'las escrituras de dos transacciones nunca se intercalan',
    linearizable: 'cada operación tiene efecto de forma atómica entre su solicitud y su respuesta',
    regular: 'una lectura devuelve la última escritura confirmada o una concurrente',
    sequential: 'todos los clientes ven un mismo orden de operaciones, que respeta el orden de cada cliente',
    ccv: 'ningún cliente ve una escritura sin sus causas, y todos ordenan igual las escrituras',
    cm: 'ningún cliente ve una escritura sin sus causas, y cada cliente ve las escrituras concurrentes en un orden fijo',
    cc: 'ningún cliente ve una escritura sin sus causas',
    pram: 'las escrituras de cada cliente se ven en el orden en que las hizo',
    'read-your-writes': 'un cliente ve sus propias escrituras',
    'monotonic-reads': 'un cliente que vio un valor nunca ve uno más antiguo',
    'monotonic-writes': 'las escrituras de un cliente tienen efecto en el orden en que las hizo',
    'writes-follow-reads': 'un cliente que ve una escritura ve también lo que había leído su autor',
    convergence: 'cuando cesan las escrituras, todos los nodos devuelven el mismo valor',
    'no-lost-writes':
      'toda escritura confirmada se refleja en el estado final, salvo que se sobrescriba o pierda un conflicto en un almacén sin líder',
    'never-oversold': 'las ventas nunca superan el inventario',
    'mutual-exclusion': 'un lock tiene como máximo un dueño a la vez',
  },
};
