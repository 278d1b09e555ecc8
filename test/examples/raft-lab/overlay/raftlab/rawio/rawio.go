// Package rawio reads and writes without telling Go's scheduler. It is for Linux.
//
// The cost of a simulated run is mostly its number of system calls. An ordinary read or write
// wakes the runtime's monitor thread, which makes several more calls before it sleeps again.
package rawio

import (
	"encoding/binary"
	"io"
	"net"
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

// CopyStream copies from a TCP connection until either side fails or is closed.
func CopyStream(to io.Writer, from syscall.RawConn) {
	buffer := make([]byte, 4096)
	from.Read(func(fd uintptr) (isDone bool) {
		for {
			size, err := transfer(syscall.SYS_READ, fd, buffer, 0)
			if size == 0 {
				return err != syscall.EAGAIN
			}
			if _, err := to.Write(buffer[:size]); err != nil {
				return true
			}
			// A short read has emptied the socket, so another would only return EAGAIN.
			if size < len(buffer) {
				return false
			}
		}
	})
}

// WriteStream writes to a TCP connection. A failure is left for its reader to notice.
func WriteStream(to syscall.RawConn, data []byte) {
	to.Write(func(fd uintptr) (isDone bool) {
		for len(data) > 0 {
			size, err := transfer(syscall.SYS_WRITE, fd, data, 0)
			if err != nil {
				return err != syscall.EAGAIN
			}
			data = data[size:]
		}
		return true
	})
}

// SendDatagram sends to an IPv4 address. A datagram that cannot be sent is lost, as any may be.
func SendDatagram(socket syscall.RawConn, to *net.UDPAddr, data []byte) {
	address := syscall.RawSockaddrInet4{Family: syscall.AF_INET}
	binary.BigEndian.PutUint16((*[2]byte)(unsafe.Pointer(&address.Port))[:], uint16(to.Port))
	copy(address.Addr[:], to.IP.To4())
	socket.Write(func(fd uintptr) (isDone bool) {
		_, _, errno := syscall.RawSyscall6(syscall.SYS_SENDTO, fd,
			uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), 0,
			uintptr(unsafe.Pointer(&address)), syscall.SizeofSockaddrInet4)
		return errno != syscall.EAGAIN
	})
}

// ReceiveDatagrams passes each datagram to handle, which must not keep it, until the socket is closed.
func ReceiveDatagrams(socket syscall.RawConn, handle func([]byte)) {
	buffer := make([]byte, 1<<16)
	socket.Read(func(fd uintptr) (isDone bool) {
		for {
			size, err := transfer(syscall.SYS_READ, fd, buffer, 0)
			if err != nil {
				return false
			}
			handle(buffer[:size])
		}
	})
}
