/** The reasons for withholding a grade that lie outside the submission, in words. */
import type { Cause } from '../../contract/cause.ts';
import { toolLabel, type Text, type ToolVersion } from '../../contract/grading.ts';
import { inEveryLanguage, message, type Phrase } from '../../contract/messages/index.ts';
import type { Declaration } from '../toolchain/declared.ts';
import type { Feature } from '../toolchain/newerNames.ts';

export interface Withholding {
  /** What happened to this submission. */
  readonly why: Text;
  /** What it shares with other submissions that the same remedy helps. */
  readonly cause: Cause;
}

/** `error` quotes what the system or the program said. */
export function machineFailed(error: Phrase, kind: Cause['kind'] = 'machine'): Withholding {
  const why = inEveryLanguage(message('machine-at-fault', { error }));
  return { why, cause: { kind } };
}

export function sandboxFailed(error: string): Withholding {
  const why = { en: `the sandbox failed (${error})`, es: `el aislamiento falló (${error})` };
  return { why, cause: { kind: 'sandbox' } };
}

export const unfitDescription: Withholding = {
  why: inEveryLanguage(message('description.unfit')),
  cause: { kind: 'description' },
};

/** `name` is that of a package, a library or a command. */
export function notInstalled(name: string): Withholding {
  const why = {
    en: `the program needs ${name}, which the grading machine lacks`,
    es: `el programa necesita ${name}, que falta en la máquina de evaluación`,
  };
  return { why, cause: { kind: 'missing', name } };
}

/** For a module that the program imports, but neither declares nor contains. */
export function absentModule(name: string): Withholding {
  const why = {
    en: `the program imports ${name}, which is either a package to install on the grading machine or a file that was not handed in`,
    es: `el programa importa ${name}, que es un paquete por instalar en la máquina de evaluación o un archivo que no se entregó`,
  };
  return { why, cause: { kind: 'import', name } };
}

/** For a part of an installed module, such as `typing.override`. */
export function absentMember(name: string): Withholding {
  const why = {
    en: `the program imports ${name}, which is either a wrong name or part of a version or package that the grading machine lacks`,
    es: `el programa importa ${name}, que es un nombre erróneo o parte de una versión o un paquete que falta en la máquina de evaluación`,
  };
  return { why, cause: { kind: 'import', name } };
}

/** `name` includes the version, as in `flask 2.0`. */
export function otherVersion(name: string): Withholding {
  const why = {
    en: `the program may need ${name}, and the grading machine has another version`,
    es: `el programa puede necesitar ${name}, y la máquina de evaluación tiene otra versión`,
  };
  return { why, cause: { kind: 'import', name } };
}

export function declaresNewer(tool: ToolVersion, { version, file }: Declaration): Withholding {
  const name = toolLabel({ ...tool, version });
  const why = {
    en: `${file} asks for ${name}, and the grading machine has ${tool.version}`,
    es: `${file} pide ${name}, y la máquina de evaluación tiene ${tool.version}`,
  };
  return { why, cause: { kind: 'toolchain', name } };
}

export function usesNewer(
  tool: ToolVersion,
  { name: feature, version = `> ${tool.version}` }: Feature,
): Withholding {
  const name = toolLabel({ ...tool, version });
  const why = {
    en: `the program fails on a feature of ${name} (${feature}), and the grading machine has ${tool.version}`,
    es: `el programa falla por una característica de ${name} (${feature}), y la máquina de evaluación tiene ${tool.version}`,
  };
  return { why, cause: { kind: 'toolchain', name } };
}

export const renameAcrossMounts: Withholding = {
  why: {
    en: 'the program renames a file between folders that the sandbox keeps on different file systems, such as /tmp and its own',
    es: 'el programa renombra un archivo entre carpetas que el aislamiento tiene en sistemas de archivos distintos, como /tmp y la suya',
  },
  cause: { kind: 'rename' },
};

export function diskFull(folder: string): Withholding {
  const why = {
    en: 'a disk of the grading machine was full',
    es: 'un disco de la máquina de evaluación estaba lleno',
  };
  return { why, cause: { kind: 'disk', name: folder } };
}

export function unusableFolder(folder: string, error: string): Withholding {
  const why = {
    en: `programs could not be written or run in a folder of the grading machine (${error})`,
    es: `no se pudieron escribir o ejecutar programas en una carpeta de la máquina de evaluación (${error})`,
  };
  return { why, cause: { kind: 'folder', name: folder } };
}

export const unexplainedBuild: Withholding = {
  why: {
    en: 'the build failed, and its output does not point to a mistake in the submission',
    es: 'la compilación falló y su salida no señala ningún error de la entrega',
  },
  cause: { kind: 'build' },
};

/** `what` says what was suspended or lost. */
export function disturbedBy(what: Phrase): Withholding {
  return { why: inEveryLanguage(message('trial-disturbed', { what })), cause: { kind: 'disturbance' } };
}

export const overloaded: Withholding = {
  why: {
    en: 'the grading machine was overloaded, so the result is unreliable',
    es: 'la máquina de evaluación estaba sobrecargada y el resultado no es fiable',
  },
  cause: { kind: 'overload' },
};

export const lateInCrowd: Withholding = {
  why: {
    en: 'the program missed a deadline while other submissions were being graded, but not in a second run',
    es: 'el programa incumplió un plazo mientras se evaluaban otras entregas, pero no en una segunda ejecución',
  },
  cause: { kind: 'overload' },
};

/** Whether every other build or start of the program would end in the same way. */
export function isLasting({ kind }: Cause): boolean {
  return kind === 'missing' || kind === 'import' || kind === 'network' || kind === 'build';
}
