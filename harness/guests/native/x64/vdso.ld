/* One read-only segment: glibc silently ignores a vDSO with two, and writes to a dynamic section that is writable. */
PHDRS {
  all PT_LOAD FILEHDR PHDRS FLAGS(5);
  dynamic PT_DYNAMIC FLAGS(4);
}
SECTIONS {
  . = SIZEOF_HEADERS;
  .hash : { *(.hash) } :all
  .dynamic : { *(.dynamic) } :all :dynamic
  .text : { *(.text* .rodata*) } :all
}
VERSION {
  LINUX_2.6 { global: __vdso_*; local: *; };
}
