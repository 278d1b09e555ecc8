/** Tells the frames of a program from those of its language's runtime. Other libraries count as the program. */
import { crashLimits, type CrashFrame } from '../../../contract/crash.ts';

const runtimeBinary = /^(ld|lib(c|m|pthread|gcc_s|stdc\+\+|c\+\+(abi)?|std|\w+san|clang_rt))[.-]/;
const runtimeFile = /^\/(usr\/include|rustc)\/|\/(libsanitizer|compiler-rt|sysdeps)\//;
/** For a runtime that is linked statically. C reserves the names that begin like the first two. */
const runtimeFunction = /^(__|_[A-Z]|<?(std|core|alloc)::|(abort|raise|pthread_kill|_start)$)/;
/** Go's runtime, and the standard packages that panic or race on behalf of their callers. */
const goRuntimeFunction =
  /^(panic$|(runtime|internal|sync|syscall|log|reflect|sort|slices|maps|strings|bytes|bufio|fmt|math|time|context|container|encoding|io|os|net)[./])/;

export function firstOwnFrame(stack: readonly CrashFrame[]): CrashFrame | undefined {
  return stack.find(isOwn);
}

function isOwn({ name = '', file = '', binary = '' }: CrashFrame): boolean {
  // As after a call through a null pointer.
  if (file === '' && binary === '') return false;
  if (file.endsWith('.go')) return !goRuntimeFunction.test(name);
  return !runtimeBinary.test(binary) && !runtimeFile.test(file) && !runtimeFunction.test(name);
}

/** Limits its text, and makes its file relative to the program's folder, which after a build is a temporary one. */
export function shortened(frame: CrashFrame, folder: string): CrashFrame {
  const { name, file } = frame;
  const relative = file?.startsWith(`${folder}/`) === true ? file.slice(folder.length + 1) : file;
  return {
    ...frame,
    ...(name !== undefined && { name: name.slice(0, crashLimits.textLength) }),
    ...(relative !== undefined && { file: relative.slice(-crashLimits.textLength) }),
  };
}
