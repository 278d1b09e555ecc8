package server

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"

	"raftlab/rawio"
)

// In the simulator, Ordeal reuses a connection only if the response announces keep-alive.
const responseFormat = "HTTP/1.1 %d %s\r\n" +
	"Connection: keep-alive\r\n" +
	"Content-Type: application/json\r\n" +
	"Content-Length: %d\r\n\r\n%s"

type handler func(path string, body []byte) (status int, response object)

// serveHTTP stands in for http.Server, which makes several times as many system calls, and would
// recover from a panic in Start or GetState.
func serveHTTP(address string, handle handler) error {
	withoutProbes := net.ListenConfig{KeepAlive: -1}
	listener, err := withoutProbes.Listen(context.Background(), "tcp4", address)
	if err != nil {
		return err
	}
	for {
		connection, err := listener.Accept()
		if err != nil {
			return err
		}
		go serveConnection(connection.(*net.TCPConn), handle)
	}
}

func serveConnection(connection *net.TCPConn, handle handler) {
	defer connection.Close()
	socket, err := connection.SyscallConn()
	exitOn(err)
	received, sink := io.Pipe()
	defer received.Close()
	go func() {
		rawio.CopyStream(sink, socket)
		sink.Close()
		// A handler may be stuck in the solution, and must not hold on to a descriptor.
		connection.Close()
	}()

	requests := bufio.NewReader(received)
	for {
		request, err := http.ReadRequest(requests)
		if err != nil {
			return
		}
		body, err := io.ReadAll(request.Body)
		if err != nil {
			return
		}
		status, response := handle(request.URL.Path, body)
		text, err := json.Marshal(response)
		exitOn(err)
		rawio.WriteStream(socket, fmt.Appendf(nil, responseFormat, status, http.StatusText(status), len(text), text))
	}
}
