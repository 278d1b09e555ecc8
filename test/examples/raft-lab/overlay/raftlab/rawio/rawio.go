// Package rawio reads and writes without telling Go's scheduler. It is for Linux.
//
// The cost of a simulated run is mostly its number of system calls. With the packages net and os,
// two seeds of the tests' stand-in for a lab made about 1.6 times as many.
package rawio

import (
	"os"
	"syscall"
	"unsafe"
)

// transfer makes a call whose arguments are a descriptor, a non-empty buffer and perhaps an offset.
func transfer(call, fd uintptr, buffer []byte, offset int) (int, error) {
	for {
		size, _, errno := syscall.RawSyscall6(call, fd,
			uintptr(unsafe.Pointer(&buffer[0])), uintptr(len(buffer)), uintptr(offset), 0, 0)
		if errno == 0 {
			return int(size), nil
		}
		if errno != syscall.EINTR {
			return 0, errno
		}
	}
}

// Overwrite writes data at the start of a file.
func Overwrite(file *os.File, data []byte) error {
	raw, err := file.SyscallConn()
	if err != nil {
		return err
	}
	closed := raw.Control(func(fd uintptr) {
		for done, size := 0, 0; done < len(data) && err == nil; done += size {
			size, err = transfer(syscall.SYS_PWRITE64, fd, data[done:], done)
		}
	})
	if closed != nil {
		return closed
	}
	return err
}
