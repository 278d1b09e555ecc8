// Go's runtime and net/http: goroutines, timeouts, a fault that is recovered, and a child process.
package main

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"runtime"
	"time"
)

func main() {
	listener, _ := net.Listen("tcp", "localhost:0")
	url := "http://" + listener.Addr().String()
	http.Handle("/", http.FileServer(http.Dir(".")))
	http.HandleFunc("/never", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	go http.Serve(listener, nil)

	response, _ := http.Get(url + "/http.go")
	fmt.Println(io.Copy(io.Discard, response.Body))
	_, err := (&http.Client{Timeout: 20 * time.Millisecond}).Get(url + "/never")
	fmt.Println(os.IsTimeout(err))
	fmt.Println(exec.Command("echo", "child").Output())
	addresses, err := net.InterfaceAddrs()
	fmt.Println(addresses[0], err)
	runtime.GC()

	defer func() { fmt.Println(recover()) }()
	var nothing *int
	fmt.Println(*nothing)
}
