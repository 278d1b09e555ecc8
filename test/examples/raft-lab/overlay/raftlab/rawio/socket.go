package rawio

import (
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"net/netip"
	"syscall"
	"unsafe"
)

const socketFlags = syscall.SOCK_NONBLOCK | syscall.SOCK_CLOEXEC

// Socket is an IPv4 socket. Apart from Send, only one goroutine may use it.
type Socket struct {
	fd, handle uintptr
	// The last Read emptied the socket, so another would only return EAGAIN.
	isDrained bool
}

// Resolve looks up "host:port".
func Resolve(text string) (netip.AddrPort, error) {
	address, err := net.ResolveUDPAddr("udp4", text)
	return address.AddrPort(), err
}

// ListenUDP returns a socket for Send and Receive.
func ListenUDP(address netip.AddrPort) (*Socket, error) {
	return bind(syscall.SOCK_DGRAM, address)
}

// ListenTCP returns a socket for Accept.
func ListenTCP(address netip.AddrPort) (*Socket, error) {
	s, err := bind(syscall.SOCK_STREAM, address)
	if err != nil {
		return nil, err
	}
	return s, syscall.Listen(int(s.fd), syscall.SOMAXCONN)
}

func bind(kind int, address netip.AddrPort) (*Socket, error) {
	fd, err := syscall.Socket(syscall.AF_INET, kind|socketFlags, 0)
	if err != nil {
		return nil, err
	}
	err = syscall.SetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
	if err == nil {
		err = syscall.Bind(fd, &syscall.SockaddrInet4{Addr: address.Addr().As4(), Port: int(address.Port())})
	}
	if err != nil {
		syscall.Close(fd)
		return nil, fmt.Errorf("cannot bind %s: %w", address, err)
	}
	return watch(uintptr(fd))
}

func watch(fd uintptr) (*Socket, error) {
	handle, errno := pollOpen(fd)
	if errno != 0 {
		syscall.Close(int(fd))
		return nil, syscall.Errno(errno)
	}
	return &Socket{fd: fd, handle: handle}, nil
}

// Accept waits for a connection. After a failure, it tries again when the next one arrives.
func (s *Socket) Accept() (*Socket, error) {
	for {
		fd, _, errno := syscall.RawSyscall6(syscall.SYS_ACCEPT4, s.fd, 0, 0, socketFlags, 0, 0)
		if errno == 0 {
			return watch(fd)
		}
		await(s.handle, readable)
	}
}

// Read implements io.Reader for a connection.
func (s *Socket) Read(buffer []byte) (int, error) {
	for {
		if s.isDrained {
			await(s.handle, readable)
		}
		size, err := transfer(syscall.SYS_READ, s.fd, buffer, 0)
		s.isDrained = size < len(buffer)
		if size == 0 && err == nil {
			return 0, io.EOF
		}
		if err != syscall.EAGAIN {
			return size, err
		}
	}
}

// Write implements io.Writer for a connection.
func (s *Socket) Write(data []byte) (done int, err error) {
	for done < len(data) {
		size, err := transfer(syscall.SYS_WRITE, s.fd, data[done:], 0)
		if err == syscall.EAGAIN {
			await(s.handle, writable)
		} else if err != nil {
			return done, err
		}
		done += size
	}
	return done, nil
}

// Send sends a datagram. One that cannot be sent is lost, as any may be.
func (s *Socket) Send(to netip.AddrPort, data []byte) {
	address := syscall.RawSockaddrInet4{Family: syscall.AF_INET, Addr: to.Addr().As4()}
	binary.BigEndian.PutUint16((*[2]byte)(unsafe.Pointer(&address.Port))[:], to.Port())
	syscall.RawSyscall6(syscall.SYS_SENDTO, s.fd,
		uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), 0,
		uintptr(unsafe.Pointer(&address)), syscall.SizeofSockaddrInet4)
}

// Receive waits for a datagram, and returns the part of buffer that it fills.
func (s *Socket) Receive(buffer []byte) []byte {
	for {
		if size, err := transfer(syscall.SYS_READ, s.fd, buffer, 0); err == nil {
			return buffer[:size]
		}
		await(s.handle, readable)
	}
}

// Close must be the last call.
func (s *Socket) Close() {
	pollUnblock(s.handle)
	pollClose(s.handle)
	syscall.RawSyscall(syscall.SYS_CLOSE, s.fd, 0, 0)
}
