/** Mistakes in the flags of a benchmark, and journals that cannot be resumed. */
import { entry, type Texts } from '../message.ts';

export const benchUsageMessages = {
  'bench-instead-of': entry<Texts<'now' | 'before'>>({
    en: ({ now, before }) => `${now} instead of ${before}`,
    es: ({ now, before }) => `${now} en vez de ${before}`,
  }),
  'bench-no-flag': entry<Texts<'flag'>>({
    en: ({ flag }) => `no --${flag}`,
    es: ({ flag }) => `omitir --${flag}`,
  }),
  'bench-resume-differs': entry<Texts<'folder' | 'differences' | 'command'>>({
    en: ({ folder, differences, command }) =>
      `${folder} was started with different options: ${differences}. Its command was\n  ${command}\nUse --resume alone to continue it, or omit --resume to start a new benchmark.`,
    es: ({ folder, differences, command }) =>
      `${folder} se inició con otras opciones: ${differences}. Su orden fue\n  ${command}\nUsa solo --resume para continuar, u omite --resume para empezar otra medición.`,
  }),
  'bench-leaderless': entry({
    en: () => '--leader needs a built-in model with a leader: add --model raft',
    es: () => '--leader necesita un modelo incorporado con líder: añade --model raft',
  }),
  'bench-region-option': entry<Texts<'option' | 'flag'>>({
    en: ({ option, flag }) => `across regions, the benchmark sets the option ${option} itself: use ${flag}`,
    es: ({ option, flag }) => `entre regiones, bench fija por sí mismo la opción ${option}: usa ${flag}`,
  }),
  'bench-placement-fixes-nodes': entry<Texts<'nodes' | 'flag'>>({
    en: ({ nodes, flag }) => `--placement fixes the number of nodes at ${nodes}: omit ${flag}`,
    es: ({ nodes, flag }) => `--placement fija el número de nodos en ${nodes}: omite ${flag}`,
  }),
  'bench-leader-without-node': entry<Texts<'region' | 'regions'>>({
    en: ({ region, regions }) => `--leader ${region} has no node. Choose from ${regions}`,
    es: ({ region, regions }) => `--leader ${region} no tiene ningún nodo. Elige entre ${regions}`,
  }),
  'bench-search-too-large': entry({
    en: () =>
      'the search for a deployment is too large. Sweep fewer values, use fewer nodes, fix r and w with --set, or choose regions as in --latency FILE:mumbai,london. --placement in-turn skips the search',
    es: () =>
      'la búsqueda de un despliegue es demasiado grande. Prueba menos valores, usa menos nodos, fija r y w con --set, o elige regiones como en --latency ARCHIVO:mumbai,london. --placement in-turn omite la búsqueda',
  }),
  'bench-nothing-to-resume': entry<Texts<'out' | 'journalName' | 'latestName'>>({
    en: ({ out, journalName, latestName }) =>
      `there is nothing to resume in ${out}: neither ${journalName} nor ${latestName}/${journalName} exists. Omit --resume to start a new benchmark`,
    es: ({ out, journalName, latestName }) =>
      `no hay nada que reanudar en ${out}: no existe ${journalName} ni ${latestName}/${journalName}. Omite --resume para empezar otra medición`,
  }),
  'bench-cannot-write': entry<Texts<'file' | 'why'>>({
    en: ({ file, why }) => `cannot write ${file}: ${why}. Earlier measurements are saved`,
    es: ({ file, why }) => `no se puede escribir ${file}: ${why}. Las mediciones anteriores están guardadas`,
  }),
  'bench-journal-corrupt': entry<Texts<'file' | 'line'>>({
    en: ({ file, line }) => `${file}:${line} is corrupt, so the benchmark cannot be resumed. Start a new one`,
    es: ({ file, line }) =>
      `${file}:${line} está dañado, así que no se puede reanudar la medición. Empieza otra`,
  }),
  'bench-journal-unknown': entry<Texts<'file'>>({
    en: ({ file }) => `${file} is not a benchmark journal that this version of Ordeal can resume`,
    es: ({ file }) => `${file} no es un diario de medición que esta versión de Ordeal pueda reanudar`,
  }),
  'bench-generate-takes-client': entry({
    en: () =>
      'bench does not wait for results, so it cannot run a generate that takes a client. Give it a test whose generate takes only (random, index)',
    es: () =>
      'bench no espera los resultados, así que no puede ejecutar un generate que recibe un cliente. Dale una prueba cuyo generate reciba solo (random, index)',
  }),
  'bench-both-modes': entry({
    en: () => '--sim and --real cannot be used together. To measure both ways, omit both',
    es: () => '--sim y --real no se pueden usar a la vez. Para medir de las dos formas, omite ambas',
  }),
  'bench-no-regions-to-lose': entry({
    en: () => '--survive-regions needs a network with several regions: add --latency wan or --latency FILE',
    es: () =>
      '--survive-regions necesita una red con varias regiones: añade --latency wan o --latency ARCHIVO',
  }),
  'bench-bad-availability': entry<Texts<'text'>>({
    en: ({ text }) => `--availability ${text}: expected 50% to below 100%, such as 99.99%`,
    es: ({ text }) => `--availability ${text}: se esperaba desde 50% hasta menos de 100%, como 99.99%`,
  }),
  'bench-bad-latency': entry<Texts<'text'>>({
    en: ({ text }) => `--max-latency ${text}: expected a time with its unit, such as 80ms`,
    es: ({ text }) => `--max-latency ${text}: se esperaba un tiempo con su unidad, como 80ms`,
  }),
  'bench-needs-regions': entry<Texts<'flag'>>({
    en: ({ flag }) => `${flag} needs a network with several regions: add --latency wan or --latency FILE`,
    es: ({ flag }) => `${flag} necesita una red con varias regiones: añade --latency wan o --latency ARCHIVO`,
  }),
  'bench-placement-conflict': entry<Texts<'placement'>>({
    en: ({ placement }) => `--placement ${placement} cannot be used with --leader or another --placement`,
    es: ({ placement }) => `--placement ${placement} no se puede usar con --leader ni con otro --placement`,
  }),
  'bench-bad-mix': entry<Texts<'mix'>>({
    en: ({ mix }) => `--mix ${mix}: expected a share of reads from 0% to 100%, such as 80%`,
    es: ({ mix }) => `--mix ${mix}: se esperaba una proporción de lecturas de 0% a 100%, como 80%`,
  }),
  'bench-workload-waits': entry<Texts<'workload'>>({
    en: ({ workload }) =>
      `bench does not wait for results, so it cannot run the workload ${workload}. \`ordeal sim\` tests it without timing it`,
    es: ({ workload }) =>
      `bench no espera los resultados, así que no puede ejecutar la carga ${workload}. \`ordeal sim\` la prueba sin medir tiempos`,
  }),
  'bench-mix-of-own-test': entry({
    en: () =>
      '--mix applies only to reads and writes. In a test with its own operations, change its `generate`',
    es: () =>
      '--mix solo se aplica a lecturas y escrituras. En una prueba con operaciones propias, cambia su `generate`',
  }),
  'bench-regions-unknown': entry({
    en: () => 'nodes that are placed in turn do not know their regions: choose another --placement',
    es: () => 'los nodos ubicados por turno no conocen su región: elige otro --placement',
  }),
  'bench-no-subjects': entry({
    en: () => '--sweep produces no configurations, so there is nothing to compare',
    es: () => '--sweep no produce ninguna configuración, así que no hay nada que comparar',
  }),
  'bench-too-many-subjects': entry<Texts<'subjects' | 'subjectsMax'>>({
    en: ({ subjects, subjectsMax }) =>
      `the sweeps produce ${subjects} configurations; the limit is ${subjectsMax}`,
    es: ({ subjects, subjectsMax }) =>
      `los barridos producen ${subjects} configuraciones; el límite es ${subjectsMax}`,
  }),
  'bench-bad-set': entry<Texts<'pair'>>({
    en: ({ pair }) => `--set '${pair}' is not of the form option=value`,
    es: ({ pair }) => `--set '${pair}' no tiene la forma opción=valor`,
  }),
  'bench-set-twice': entry<Texts<'option'>>({
    en: ({ option }) => `--set ${option} is given twice`,
    es: ({ option }) => `--set ${option} aparece dos veces`,
  }),
  'bench-option-of-others': entry<Texts<'owners' | 'model'>>({
    en: ({ owners, model }) => `It is an option of ${owners}: add --model ${model}`,
    es: ({ owners, model }) => `Es una opción de ${owners}: añade --model ${model}`,
  }),
  'bench-options': entry<Texts<'options'>>({
    en: ({ options }) => `Options: ${options}`,
    es: ({ options }) => `Opciones: ${options}`,
  }),
  'bench-did-you-mean': entry<Texts<'nearest'>>({
    en: ({ nearest }) => `Did you mean '${nearest}'?`,
    es: ({ nearest }) => `¿Quisiste decir '${nearest}'?`,
  }),
  'bench-no-option': entry<Texts<'models' | 'name' | 'hint'>>({
    en: ({ models, name, hint }) => `${models}: no option '${name}'. ${hint}`,
    es: ({ models, name, hint }) => `${models}: no existe la opción '${name}'. ${hint}`,
  }),
  'bench-swept-and-fixed': entry<Texts<'option' | 'flag'>>({
    en: ({ option, flag }) => `${option} is both swept and fixed: use either --sweep ${option} or --${flag}`,
    es: ({ option, flag }) => `${option} se barre y se fija a la vez: usa --sweep ${option} o --${flag}`,
  }),
  'bench-bad-nodes': entry<Texts<'swept' | 'nodesMax'>>({
    en: ({ swept, nodesMax }) => `--sweep nodes: '${swept}' is not a whole number from 1 to ${nodesMax}`,
    es: ({ swept, nodesMax }) => `--sweep nodes: '${swept}' no es un número entero de 1 a ${nodesMax}`,
  }),
  'bench-too-many-nodes': entry<Texts<'nodesMax'>>({
    en: ({ nodesMax }) => `a cluster can have at most ${nodesMax} nodes`,
    es: ({ nodesMax }) => `un clúster puede tener como máximo ${nodesMax} nodos`,
  }),
  'bench-sweep-twice': entry<Texts<'option'>>({
    en: ({ option }) =>
      `--sweep ${option} is given twice. List all values in one flag, such as --sweep ${option}=1,3`,
    es: ({ option }) =>
      `--sweep ${option} aparece dos veces. Pon todos los valores juntos, como en --sweep ${option}=1,3`,
  }),
  'bench-bad-sweep': entry<Texts<'text'>>({
    en: ({ text }) =>
      `--sweep '${text}' is not of the form option=values. Examples: r=1..3, w=1..n, reads=lease,leader`,
    es: ({ text }) =>
      `--sweep '${text}' no tiene la forma opción=valores. Ejemplos: r=1..3, w=1..n, reads=lease,leader`,
  }),
  'bench-sweep-comma': entry<Texts<'text'>>({
    en: ({ text }) => `--sweep '${text}' has an extra comma`,
    es: ({ text }) => `a --sweep '${text}' le sobra una coma`,
  }),
  'bench-sweep-of-two': entry<Texts<'text' | 'other'>>({
    en: ({ text, other }) =>
      `--sweep '${text}' names two options. Give the second one its own flag: --sweep ${other}`,
    es: ({ text, other }) =>
      `--sweep '${text}' nombra dos opciones. Indica la segunda aparte: --sweep ${other}`,
  }),
  'bench-range-dots': entry<Texts<'option' | 'item' | 'low' | 'high'>>({
    en: ({ option, item, low, high }) =>
      `--sweep ${option}=${item}: write a range with two dots: ${option}=${low}..${high}`,
    es: ({ option, item, low, high }) =>
      `--sweep ${option}=${item}: escribe el rango con dos puntos seguidos: ${option}=${low}..${high}`,
  }),
  'bench-range-open': entry<Texts<'option' | 'item'>>({
    en: ({ option, item }) => `--sweep ${option}=${item} is missing a bound. Example: ${option}=1..3`,
    es: ({ option, item }) => `a --sweep ${option}=${item} le falta un límite. Ejemplo: ${option}=1..3`,
  }),
  'bench-range-empty': entry<Texts<'option' | 'item' | 'to' | 'from'>>({
    en: ({ option, item, to, from }) =>
      `--sweep ${option}=${item} is an empty range. Put the smaller number first: ${option}=${to}..${from}`,
    es: ({ option, item, to, from }) =>
      `--sweep ${option}=${item} es un rango vacío. Pon primero el número menor: ${option}=${to}..${from}`,
  }),
  'bench-sweep-order': entry<Texts<'option' | 'text'>>({
    en: ({ option, text }) =>
      `--sweep ${option} refers to ${text}, which is swept later: put --sweep ${text} first`,
    es: ({ option, text }) =>
      `--sweep ${option} se refiere a ${text}, que se barre después: pon primero --sweep ${text}`,
  }),
  'bench-range-examples': entry({
    en: () => 'Examples: 1..3, 1..nodes',
    es: () => 'Ejemplos: 1..3, 1..nodes',
  }),
  'bench-bad-bound': entry<Texts<'option' | 'text' | 'hint'>>({
    en: ({ option, text, hint }) =>
      `--sweep ${option} has the bound '${text}', which is neither a whole number nor a numeric option. ${hint}`,
    es: ({ option, text, hint }) =>
      `--sweep ${option} tiene el límite '${text}', que no es un número entero ni una opción numérica. ${hint}`,
  }),
  'bench-range-too-long': entry<Texts<'option' | 'from' | 'to' | 'values' | 'valuesMax'>>({
    en: ({ option, from, to, values, valuesMax }) =>
      `--sweep ${option}=${from}..${to} has ${values} values; the limit is ${valuesMax}`,
    es: ({ option, from, to, values, valuesMax }) =>
      `--sweep ${option}=${from}..${to} tiene ${values} valores; el límite es ${valuesMax}`,
  }),
  'bench-same-name': entry<Texts<'name'>>({
    en: ({ name }) => `the submission has the same name as the model ${name}: rename it in submission.json`,
    es: ({ name }) => `la entrega se llama igual que el modelo ${name}: cambia su nombre en submission.json`,
  }),
  'bench-system-with-others': entry<Texts<'other'>>({
    en: ({ other }) =>
      `--system cannot be used with ${other}: its clients and delays differ from those of other systems, so the results would not be comparable. Use --sweep to compare its own configurations`,
    es: ({ other }) =>
      `--system no se puede usar con ${other}: sus clientes y retardos difieren de los de otros sistemas, así que los resultados no serían comparables. Usa --sweep para comparar sus propias configuraciones`,
  }),
  'bench-model-and-compare': entry({
    en: () => '--model and --compare cannot be used together: list all models in --compare',
    es: () => '--model y --compare no se pueden usar a la vez: pon todos los modelos en --compare',
  }),
  'bench-compare-comma': entry<Texts<'list'>>({
    en: ({ list }) => `'${list}' has an extra comma. Example: raft,quorum`,
    es: ({ list }) => `a '${list}' le sobra una coma. Ejemplo: raft,quorum`,
  }),
  'bench-out-of-range': entry<Texts<'name' | 'min' | 'max' | 'value'>>({
    en: ({ name, min, max, value }) => `${name} must be a whole number from ${min} to ${max}, not ${value}`,
    es: ({ name, min, max, value }) => `${name} debe ser un número entero de ${min} a ${max}, no ${value}`,
  }),
};
