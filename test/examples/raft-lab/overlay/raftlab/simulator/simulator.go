// Package simulator makes the requests that Ordeal's simulator answers. Linux refuses them, so a
// real process never pauses. See "Pause points" in Ordeal's reference of simulated programs.
package simulator

import (
	"syscall"
	"time"
	"unsafe"
)

// The option of prctl, which spells "ORDL", and its requests.
const (
	option = 0x4f52444c

	askIfSimulated = 0
	askPause       = 1
	reportUnpaused = 2
)

// never is the number of visits to skip at a place that is done with pauses.
const never = -1

var isSimulated = request(askIfSimulated, "\x00", nil)

// A Place is where a goroutine may be held up, as it may be on a busy machine.
type Place struct {
	// Text is "NAME\nFILE:LINE\x00".
	Text string
	// The simulator runs one thread at a time, so this needs no lock.
	visitsToSkip int32
}

type answer struct{ pauseMs, visitsToSkip int32 }

// Visit sleeps for as long as the simulator says. Other goroutines go on.
func (p *Place) Visit() {
	if !isSimulated || p.visitsToSkip == never {
		return
	}
	if p.visitsToSkip > 0 {
		p.visitsToSkip--
		return
	}
	given := answer{visitsToSkip: never}
	request(askPause, p.Text, &given)
	p.visitsToSkip = given.visitsToSkip
	time.Sleep(time.Duration(given.pauseMs) * time.Millisecond)
}

// ReportUnpaused makes Ordeal warn that these files have no places.
func ReportUnpaused(files []string) {
	for _, file := range files {
		request(reportUnpaused, file+"\x00", nil)
	}
}

// request takes a text that ends with a zero byte.
func request(kind uintptr, text string, into *answer) (isAnswered bool) {
	bytes := []byte(text)
	_, _, errno := syscall.RawSyscall6(syscall.SYS_PRCTL, option, kind,
		uintptr(unsafe.Pointer(&bytes[0])), uintptr(unsafe.Pointer(into)), 0, 0)
	return errno == 0
}
