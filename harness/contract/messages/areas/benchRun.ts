/** A benchmark's progress, its verdicts and the steps of its counterexamples. */
import { entry, type Texts } from '../message.ts';

export const benchRunMessages = {
  'bench-with-skew': entry<Texts<'explanation' | 'wallSkewMs'>>({
    en: ({ explanation, wallSkewMs }) =>
      `${explanation} Clocks are off by up to ${wallSkewMs} ms in this run.`,
    es: ({ explanation, wallSkewMs }) =>
      `${explanation} En esta ejecución, los relojes se desfasan hasta ${wallSkewMs} ms.`,
  }),
  'bench-fault-ends': entry<Texts<'step'>>({
    en: ({ step }) => `The fault of step ${step} ends.`,
    es: ({ step }) => `Termina el fallo del paso ${step}.`,
  }),
  'bench-fault': entry<Texts<'fault'>>({
    en: ({ fault }) => `Fault: ${fault}.`,
    es: ({ fault }) => `Fallo: ${fault}.`,
  }),
  'bench-read': entry<Texts<'key' | 'node'>>({
    en: ({ key, node }) => `read of ${key} at ${node}`,
    es: ({ key, node }) => `lectura de ${key} en ${node}`,
  }),
  'bench-update': entry<Texts<'f' | 'key' | 'value' | 'node'>>({
    en: ({ f, key, value, node }) => `${f} of ${key} = ${value} at ${node}`,
    es: ({ f, key, value, node }) => `operación ${f} de ${key} = ${value} en ${node}`,
  }),
  'bench-operation-begins': entry<Texts<'name'>>({
    en: ({ name }) => `A ${name} begins.`,
    es: ({ name }) => `Empieza una ${name}.`,
  }),
  'bench-whole-operation': entry<Texts<'name' | 'outcome'>>({
    en: ({ name, outcome }) => `A ${name} ${outcome}.`,
    es: ({ name, outcome }) => `Una ${name} ${outcome}.`,
  }),
  'bench-operation-ends': entry<Texts<'name' | 'outcome'>>({
    en: ({ name, outcome }) => `The ${name} ${outcome}.`,
    es: ({ name, outcome }) => `La ${name} ${outcome}.`,
  }),
  'bench-fails': entry({
    en: () => 'fails',
    es: () => 'falla',
  }),
  'bench-outcome-unknown': entry({
    en: () => 'ends with an unknown outcome',
    es: () => 'termina con resultado desconocido',
  }),
  'bench-is-acknowledged': entry({
    en: () => 'is acknowledged',
    es: () => 'se confirma',
  }),
  'bench-finds-no-value': entry({
    en: () => 'finds no value',
    es: () => 'no encuentra ningún valor',
  }),
  'bench-returns': entry<Texts<'value'>>({
    en: ({ value }) => `returns ${value}`,
    es: ({ value }) => `devuelve ${value}`,
  }),
  'bench-clock-behind': entry<Texts<'nodes' | 'offsetMs'>>({
    en: ({ nodes, offsetMs }) => `The clock of ${nodes} falls ${offsetMs} ms behind.`,
    es: ({ nodes, offsetMs }) => `El reloj de ${nodes} se atrasa ${offsetMs} ms.`,
  }),
  'bench-messages': entry<Texts<'from' | 'to'>>({
    en: ({ from, to }) => `Messages from ${from} to ${to}`,
    es: ({ from, to }) => `Los mensajes de ${from} a ${to}`,
  }),
  'bench-delayed': entry<Texts<'messages' | 'delayMs'>>({
    en: ({ messages, delayMs }) => `${messages} are delayed by ${delayMs} ms.`,
    es: ({ messages, delayMs }) => `${messages} se retrasan ${delayMs} ms.`,
  }),
  'bench-lost': entry<Texts<'messages'>>({
    en: ({ messages }) => `${messages} are lost.`,
    es: ({ messages }) => `${messages} se pierden.`,
  }),
  'bench-exited-under-load': entry<Texts<'node' | 'why'>>({
    en: ({ node, why }) => `${node} exited under load: ${why}`,
    es: ({ node, why }) => `${node} terminó bajo carga: ${why}`,
  }),
  'bench-repeating': entry<Texts<'what'>>({
    en: ({ what }) => `${what}, so this measurement is repeated`,
    es: ({ what }) => `${what}, así que se repite esta medición`,
  }),
  'bench-disturbed-twice': entry<Texts<'what'>>({
    en: ({ what }) => `a measurement was disturbed twice, and has no result: ${what}`,
    es: ({ what }) => `una medición se vio perturbada dos veces y no tiene resultado: ${what}`,
  }),
  'bench-failed-under-load': entry<Texts<'why'>>({
    en: ({ why }) => `the program failed under load: ${why}`,
    es: ({ why }) => `el programa falló bajo carga: ${why}`,
  }),
  'bench-preload-failed': entry<Texts<'written' | 'keys' | 'seconds'>>({
    en: ({ written, keys, seconds }) =>
      `only ${written} of ${keys} initial writes were acknowledged within ${seconds} s, so nothing can be measured`,
    es: ({ written, keys, seconds }) =>
      `solo se confirmaron ${written} de ${keys} escrituras iniciales en ${seconds} s, así que no se puede medir nada`,
  }),
  'bench-preload-unanswered': entry<Texts<'attempts' | 'seconds'>>({
    en: ({ attempts, seconds }) =>
      `${attempts} attempts got no response within ${seconds} s. Unless the network is that slow, look for a request that waits or retries without end when writes overlap`,
    es: ({ attempts, seconds }) =>
      `${attempts} intentos no tuvieron respuesta en ${seconds} s. Si la red no es tan lenta, busca una solicitud que espere o reintente sin fin cuando las escrituras se solapan`,
  }),
  'bench-timeout-too-short': entry<Texts<'name' | 'given' | 'ms'>>({
    en: ({ name, given, ms }) =>
      `${name}=${given} is too short for this network: leave it out, or set at least ${ms}`,
    es: ({ name, given, ms }) =>
      `${name}=${given} es demasiado corto para esta red: omítelo o pon al menos ${ms}`,
  }),
  'bench-simulating': entry<Texts<'measured' | 'subjects'>>({
    en: ({ measured, subjects }) => `in virtual time: ${measured} of ${subjects} measured`,
    es: ({ measured, subjects }) => `en tiempo virtual: ${measured} de ${subjects} medidas`,
  }),
  'bench-no-system-responded': entry({
    en: () => 'no system responded',
    es: () => 'ningún sistema respondió',
  }),
  'bench-latency-only': entry({
    en: () => 'only latency was measured on real processes',
    es: () => 'en procesos reales solo se midió la latencia',
  }),
  'bench-step-served-nothing': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: a step of the throughput measurement served nothing, twice, and is left out`,
    es: ({ name }) =>
      `${name}: un paso de la medición del rendimiento no atendió nada, dos veces, y se descarta`,
  }),
  'bench-interrupted': entry({
    en: () => 'interrupted before the run with faults',
    es: () => 'se interrumpió antes de la ejecución con fallos',
  }),
  'bench-no-leader': entry<Texts<'seconds'>>({
    en: ({ seconds }) => `no leader was elected within ${seconds} s`,
    es: ({ seconds }) => `no se eligió ningún líder en ${seconds} s`,
  }),
  'bench-preflight': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: checking that it responds`,
    es: ({ name }) => `${name}: comprobando que responde`,
  }),
  'bench-measuring-throughput': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: measuring maximum throughput`,
    es: ({ name }) => `${name}: midiendo el rendimiento máximo`,
  }),
  'bench-measuring-latency': entry<Texts<'name' | 'perSecond' | 'round' | 'rounds'>>({
    en: ({ name, perSecond, round, rounds }) =>
      `${name}: measuring latency at ${perSecond} ops/s, repetition ${round} of ${rounds}`,
    es: ({ name, perSecond, round, rounds }) =>
      `${name}: midiendo la latencia a ${perSecond} ops/s, repetición ${round} de ${rounds}`,
  }),
  'bench-measuring-overhead': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: measuring overhead`,
    es: ({ name }) => `${name}: midiendo la sobrecarga`,
  }),
  'bench-measuring-staleness': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: measuring staleness`,
    es: ({ name }) => `${name}: midiendo la desactualización`,
  }),
  'bench-measuring-availability': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: measuring availability`,
    es: ({ name }) => `${name}: midiendo la disponibilidad`,
  }),
  'bench-checking-guarantee': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: checking its guarantee under faults`,
    es: ({ name }) => `${name}: verificando su garantía con fallos`,
  }),
  'bench-cannot-be-measured': entry<Texts<'name'>>({
    en: ({ name }) => `${name} cannot be measured`,
    es: ({ name }) => `${name} no se puede medir`,
  }),
  'bench-own-faults': entry<Texts<'customFaults'>>({
    en: ({ customFaults }) => `, and then inject the test's own faults (${customFaults})`,
    es: ({ customFaults }) => `, y después inyectará los fallos propios de la prueba (${customFaults})`,
  }),
  'bench-load-warning': entry<Texts<'graceSeconds' | 'runsAt' | 'faults'>>({
    en: ({ graceSeconds, runsAt, faults }) =>
      `in ${graceSeconds} s, bench will drive the running cluster at ${runsAt} at full load${faults}. Press Ctrl-C to cancel`,
    es: ({ graceSeconds, runsAt, faults }) =>
      `dentro de ${graceSeconds} s, bench someterá a plena carga el clúster en marcha en ${runsAt}${faults}. Pulsa Ctrl-C para cancelar`,
  }),
  'bench-counting-lost-writes': entry<Texts<'name'>>({
    en: ({ name }) => `${name}: counting lost writes`,
    es: ({ name }) => `${name}: contando las escrituras perdidas`,
  }),
  'bench-lost-writes': entry<Texts<'lost' | 'acknowledged'>>({
    en: ({ lost, acknowledged }) => `a partition lost ${lost} of ${acknowledged} acknowledged writes`,
    es: ({ lost, acknowledged }) => `una partición perdió ${lost} de ${acknowledged} escrituras confirmadas`,
  }),
  'bench-loss-not-tested': entry({
    en: () => 'not tested: no partition showed whether acknowledged writes outlive a change of leader',
    es: () =>
      'sin probar: ninguna partición mostró si las escrituras confirmadas sobreviven a un cambio de líder',
  }),
  'bench-fault-not-tested': entry<Texts<'fault'>>({
    en: ({ fault }) => `not tested: the fault ${fault} could break the guarantee, and never took effect`,
    es: ({ fault }) => `sin probar: el fallo ${fault} podría romper la garantía, y nunca surtió efecto`,
  }),
  'bench-stale-probes': entry<Texts<'stale' | 'reads' | 'afterMs'>>({
    en: ({ stale, reads, afterMs }) =>
      `${stale} of ${reads} reads ${stale === 1 ? 'was' : 'were'} stale ${afterMs} ms after a write was acknowledged`,
    es: ({ stale, reads, afterMs }) =>
      `${stale} de ${reads} lecturas ${stale === 1 ? 'estaba desactualizada' : 'estaban desactualizadas'} ${afterMs} ms después de confirmarse una escritura`,
  }),
};
