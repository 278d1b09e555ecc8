package rawio

import (
	"sync/atomic"
	"time"
	_ "unsafe" // For go:linkname.
)

// These are the runtime's entry points for package net, which offers no raw accept or close.
// They are internal to Go, but the same in 1.19 and 1.26.

//go:linkname pollInit internal/poll.runtime_pollServerInit
func pollInit()

//go:linkname pollOpen internal/poll.runtime_pollOpen
func pollOpen(fd uintptr) (handle uintptr, errno int)

//go:linkname pollWait internal/poll.runtime_pollWait
func pollWait(handle uintptr, event int) int

//go:linkname pollUnblock internal/poll.runtime_pollUnblock
func pollUnblock(handle uintptr)

//go:linkname pollClose internal/poll.runtime_pollClose
func pollClose(handle uintptr)

//go:linkname pollWaiters runtime.netpollWaiters
var pollWaiters int32

const (
	readable = 'r'
	writable = 'w'
)

func init() {
	pollInit()
	// With no waiters counted, the scheduler sleeps in epoll only while some timer is set.
	go func() {
		for {
			time.Sleep(time.Hour)
		}
	}()
}

// await blocks until the event has happened since the last call. It may also return early.
//
// If the scheduler counts any waiter, it calls epoll twice before it sleeps: first without
// blocking. So the count is set to be 0 once pollWait has added this one. Any count is safe.
func await(handle uintptr, event int) {
	atomic.StoreInt32(&pollWaiters, -1)
	pollWait(handle, event)
	atomic.StoreInt32(&pollWaiters, 0)
}
