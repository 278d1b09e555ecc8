// A goroutine that blocks in a system call must not hold up the others, even after a quiet time.
package main

import (
	"fmt"
	"syscall"
	"time"
)

func main() {
	pipe := make([]int, 2)
	syscall.Pipe(pipe)
	start := time.Now()
	for round := 0; round < 20; round++ {
		time.Sleep(time.Millisecond)
		go syscall.Write(pipe[1], []byte{1})
		syscall.Read(pipe[0], make([]byte, 1))
	}
	fmt.Println(time.Since(start) < 10*time.Second)
}
