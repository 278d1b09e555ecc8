// Go's timers, signals, deadlines and files, and a goroutine that never blocks.
package main

import (
	"fmt"
	"os"
	"os/signal"
	"sync/atomic"
	"syscall"
	"time"
)

func main() {
	var flag int32
	time.AfterFunc(time.Millisecond, func() { atomic.StoreInt32(&flag, 1) })
	for atomic.LoadInt32(&flag) == 0 {
	}

	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM)
	syscall.Kill(os.Getpid(), syscall.SIGTERM)
	fmt.Println(<-signals)

	reader, writer, _ := os.Pipe()
	defer writer.Close()
	reader.SetReadDeadline(time.Now().Add(time.Millisecond))
	fmt.Println(reader.Read(make([]byte, 1)))

	fmt.Println(os.MkdirAll("a/b", 0o700), os.WriteFile("a/b/state", []byte("x"), 0o600))
	fmt.Println(os.Remove("a"), os.RemoveAll("a"))
}
