package server

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net/textproto"
	"net/url"
	"strconv"
	"strings"

	"raftlab/rawio"
)

const (
	statusOK          = "200 OK"
	statusBadRequest  = "400 Bad Request"
	statusNotFound    = "404 Not Found"
	statusNotLeader   = "421 Misdirected Request"
	statusUnavailable = "503 Service Unavailable"
)

// In the simulator, Ordeal reuses a connection only if the response announces keep-alive.
const responseFormat = "HTTP/1.1 %s\r\n" +
	"Connection: keep-alive\r\n" +
	"Content-Type: application/json\r\n" +
	"Content-Length: %d\r\n\r\n%s"

type handler func(path string, body []byte) (status string, response object)

// serveHTTP speaks as much HTTP as Ordeal's client needs. http.Server makes more system calls, and
// would recover from a panic in Start or GetState.
func serveHTTP(hostAndPort string, handle handler) error {
	address, err := rawio.Resolve(hostAndPort)
	if err != nil {
		return err
	}
	listener, err := rawio.ListenTCP(address)
	if err != nil {
		return err
	}
	for {
		connection, err := listener.Accept()
		if err != nil {
			return err
		}
		go serveConnection(connection, handle)
	}
}

func serveConnection(connection *rawio.Socket, handle handler) {
	defer connection.Close()
	requests := textproto.NewReader(bufio.NewReader(connection))
	for {
		path, body, err := readRequest(requests)
		if err != nil {
			return
		}
		status, response := handle(path, body)
		text, err := json.Marshal(response)
		exitOn(err)
		if _, err := fmt.Fprintf(connection, responseFormat, status, len(text), text); err != nil {
			return
		}
	}
}

func readRequest(from *textproto.Reader) (path string, body []byte, err error) {
	line, err := from.ReadLine()
	if err != nil {
		return "", nil, err
	}
	words := strings.Fields(line)
	if len(words) != 3 {
		return "", nil, fmt.Errorf("not a request: %q", line)
	}
	target, err := url.ParseRequestURI(words[1])
	if err != nil {
		return "", nil, err
	}
	header, err := from.ReadMIMEHeader()
	if err != nil {
		return "", nil, err
	}
	length, _ := strconv.ParseInt(header.Get("Content-Length"), 10, 64)
	body, err = io.ReadAll(io.LimitReader(from.R, length))
	return target.Path, body, err
}
