/** The text about the teacher's decisions, by language. */

const english = {
  heading: 'Decided by your instructor',
  classHeading: 'Your decisions',
  decided: 'decided by the instructor',
  total: 'Total',
  penalty: 'Penalty',
  inDoubt: 'waiting for the instructor to confirm a decision',
  provisional: 'This mark is provisional: your instructor has yet to confirm a decision.',
  of: (mark: string, outOf: string): string => `${mark} of ${outOf}`,
  enteredAs: (points: string, mark: string): string => `${points}, entered as ${mark}`,
  ofRubric: (points: string): string => `${points} points`,
  entered: 'entered mark',
  changes: 'Changed marks',
  waiting: 'no mark',
  confirmed: (reason: string): string => `${reason} (confirmed)`,
  inTotal: 'Included in the total that the instructor decided',
  reason: 'Reason',
  original: "Ordeal's result",
  notJudged: (max: number): string => `${max} ${max === 1 ? 'point' : 'points'} not judged`,
  file: 'decisions.csv',
  separator: ',',
  header: ['submission', 'item', 'points', 'reason'],
  blanks: ['POINTS', 'REASON'],
  add: (file: string): string => `To decide what is withheld yourself, complete these rows in ${file}:`,
  apply: 'Then apply them with:',
  unused: (file: string): string => `${file} was not applied to these grades. If it is for this class, run:`,
  applied: (count: number): string => `Decisions applied: ${count}`,
  rejected: (row: number): string => `The decision in row ${row} was not applied`,
  stale: {
    label: 'The work or its maximum has changed since you decided',
    remedy:
      'The mark waits. Delete the row, or confirm it by editing its points or reason. To keep its points, replace it with',
  },
  outdone: {
    label: 'The new work earns more without your decision',
    remedy: "Confirming that row would lower the mark. Delete it to give Ordeal's points",
  },
  overridden: {
    label: 'Decisions about items that do not count, because you also set the total',
    remedy: "To make them count, delete the total's row, or make it a penalty such as -10%",
  },
  removed: {
    label: 'Earlier decisions that no longer apply',
    remedy:
      'That is right if you deleted their rows. Otherwise put them in this table, since only one is read',
  },
  keptMarks: 'A mark fell or disappeared, so the previous marks were kept beside grades.csv as',
  keptCsv: {
    label: 'grades.csv may have been edited, so it was kept as',
    remedy:
      'The new grades.csv has no such edits. To make a mark last, put it in a table for ordeal grade decide',
  },
  version: (number: number, of: number): string =>
    `Marks come from different versions of the tests. Version ${number} of ${of}`,
  versionRemedy: 'To give everyone the same tests, grade the whole class again, without --only',
};

const spanish: typeof english = {
  heading: 'Decisiones de tu docente',
  classHeading: 'Tus decisiones',
  decided: 'por decisión docente',
  total: 'Total',
  penalty: 'Penalización',
  inDoubt: 'a la espera de que se confirme una decisión docente',
  provisional: 'Esta nota es provisional: tu docente aún debe confirmar una decisión.',
  of: (mark, outOf) => `${mark} de ${outOf}`,
  enteredAs: (points, mark) => `${points}, registrada como ${mark}`,
  ofRubric: (points) => `${points} puntos`,
  entered: 'nota registrada',
  changes: 'Notas que cambiaron',
  waiting: 'sin nota',
  confirmed: (reason) => `${reason} (confirmado)`,
  inTotal: 'Incluido en el total fijado por decisión docente',
  reason: 'Motivo',
  original: 'Resultado de Ordeal',
  notJudged: (max) => `${max} ${max === 1 ? 'punto' : 'puntos'} sin evaluar`.replace('.', ','),
  file: 'decisiones.csv',
  separator: ';',
  header: ['entrega', 'criterio', 'puntos', 'motivo'],
  blanks: ['PUNTOS', 'MOTIVO'],
  add: (file) => `Para decidir tú lo que está pendiente, completa estas filas en ${file}:`,
  apply: 'Después aplícalas con:',
  unused: (file) => `${file} no se aplicó a estas notas. Si es de esta clase, ejecuta:`,
  applied: (count) => `Decisiones aplicadas: ${count}`,
  rejected: (row) => `No se aplicó la decisión de la fila ${row}`,
  stale: {
    label: 'El trabajo o su máximo cambió después de tu decisión',
    remedy:
      'La nota queda en espera. Borra la fila, o confírmala editando sus puntos o su motivo. Para mantener sus puntos, sustitúyela por',
  },
  outdone: {
    label: 'El trabajo nuevo obtiene más sin tu decisión',
    remedy: 'Confirmar esa fila bajaría la nota. Bórrala para dar los puntos de Ordeal',
  },
  overridden: {
    label: 'Decisiones sobre criterios que no cuentan, porque también fijaste el total',
    remedy: 'Para que cuenten, borra la fila del total o cámbiala por una penalización como -10%',
  },
  removed: {
    label: 'Decisiones anteriores que ya no se aplican',
    remedy: 'Es lo esperado si borraste sus filas. Si no, ponlas en esta tabla, porque solo se lee una',
  },
  keptMarks:
    'Una nota bajó o desapareció, así que las notas anteriores se conservaron junto a grades.csv como',
  keptCsv: {
    label: 'Puede que grades.csv se haya editado, así que se conservó como',
    remedy:
      'El nuevo grades.csv no tiene esos cambios. Para que una nota perdure, ponla en una tabla para ordeal grade decide',
  },
  version: (number, of) =>
    `Las notas proceden de versiones distintas de las pruebas. Versión ${number} de ${of}`,
  versionRemedy: 'Para que todos tengan las mismas pruebas, vuelve a calificar toda la clase, sin --only',
};

/** Whether a cell still has what a grading printed for the teacher to replace, in any language. */
export function isPlaceholder(cell: string): boolean {
  return [english, spanish].some(({ blanks }) => blanks.includes(cell));
}

export function decisionWords(language: string): typeof english {
  return language === 'es' ? spanish : english;
}
