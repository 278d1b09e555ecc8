/** Judges a failed import that no declaration explains. Either side may be at fault, so a zero takes evidence. */
import { basename, extname } from 'node:path';
import { lacksModule } from '../submissions/missingPackages.ts';
import { ownText } from '../submissions/ownFiles.ts';
import { absentMember, absentModule, type Withholding } from './causes.ts';
import type { Complaint } from './complaints.ts';
import type { FailedProgram } from './failedProgram.ts';
import { membersOf } from './pythonMembers.ts';

/** Standard modules of Python 2 that no Python 3 has. */
const python2Module =
  /^(?:(?:Base|Simple|CGI)HTTPServer|SimpleXMLRPCServer|SocketServer|ConfigParser|HTMLParser|Queue|Tkinter|Cookie|c?StringIO|cPickle|cookielib|httplib|thread|urllib2|urlparse|xmlrpclib|__builtin__)$/;
/** Shorter names differ in one letter by chance. */
const misspelledLengthMin = 4;

/** Undefined if the complaint is of another kind, is false, or shows a mistake of the student's. */
export function doubtAbout({ kind, words }: Complaint, program: FailedProgram): Withholding | undefined {
  if (kind === 'ruby') return isDoubtfulInRuby(words, program) ? absentModule(words) : undefined;
  if (kind === 'java') return isDoubtfulInJava(words, program) ? absentModule(words) : undefined;
  if (kind !== 'python' && kind !== 'member') return undefined;
  const [top = '', ...parts] = words.split('.');
  if (!program.importsInPython(top) || isOwnModule(top, program)) return undefined;
  const member = parts.pop();
  if (member === undefined) return isDoubtfulInPython(top, program) ? absentModule(top) : undefined;
  const members = membersOf(program.commands, [top, ...parts].join('.'));
  return members.some((known) => isMisspelling(member, known)) ? undefined : absentMember(words);
}

function isDoubtfulInPython(name: string, program: FailedProgram): boolean {
  if (python2Module.test(name) || !lacksModule(program.commands, name)) return false;
  // A request.py that is in use says nothing about `import requests`.
  const isUsed = (own: string): boolean =>
    program.importsInPython(own) || program.spells(`.${own} import`) || program.spells(`${own}.py`);
  return !ownModules(program, '.py').some((own) => isMisspelling(name, own) && !isUsed(own));
}

function isDoubtfulInJava(name: string, program: FailedProgram): boolean {
  return !name.startsWith('java.') && !program.spells(`package ${name};`);
}

function isDoubtfulInRuby(name: string, program: FailedProgram): boolean {
  if (program.spells('cannot load such file') || program.has(`${name}.rb`)) return false;
  const isUsed = (own: string): boolean =>
    ["'", '"', '.rb'].some((ending) => program.spells(`${own}${ending}`));
  return !ownModules(program, '.rb').some((own) => isMisspelling(name, own) && !isUsed(own));
}

/** Whether the program has a Python file or package of this name, in any folder. */
function isOwnModule(name: string, { folder, files }: FailedProgram): boolean {
  const statement = new RegExp(`^\\s*(?:from|import) +${name}\\b`, 'm');
  return files.some((file) => {
    if (extname(file) !== '.py') return false;
    // A file may be named after the package that it wraps.
    if (basename(file, '.py') === name)
      return file === `${name}.py` || !statement.test(ownText(folder, file));
    return file.split('/').includes(name);
  });
}

function ownModules({ files }: FailedProgram, extension: string): readonly string[] {
  return files
    .filter((file) => extname(file) === extension)
    .map((file) => basename(file, extension))
    .filter((name) => /^\w+$/.test(name));
}

/** Whether the names differ, but only in case or in one letter that is added, dropped, changed or swapped. */
function isMisspelling(written: string, known: string): boolean {
  if (written === known) return false;
  const one = written.toLowerCase();
  const other = known.toLowerCase();
  if (one === other) return true;
  if (Math.min(one.length, other.length) < misspelledLengthMin) return false;
  let at = 0;
  while (one[at] === other[at]) at++;
  const agreeAfter = (inOne: number, inOther: number): boolean =>
    one.slice(at + inOne) === other.slice(at + inOther);
  const isSwap = one[at] === other[at + 1] && one[at + 1] === other[at] && agreeAfter(2, 2);
  return isSwap || agreeAfter(1, 0) || agreeAfter(0, 1) || agreeAfter(1, 1);
}
