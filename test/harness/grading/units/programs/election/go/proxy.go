// The proxy. The messages of kv.Store hold only strings, so it needs HTTP/2 but no library for gRPC.
package main

import (
	"encoding/binary"
	"io"
	"log"
	"net/http"
	"sync/atomic"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/h2c"
)

type proxy struct {
	nodes  []string
	leader atomic.Int32
}

// read asks the nodes after the leader first, and the leader last.
func (p *proxy) read(request entry) (response entry, ok bool) {
	first := int(p.leader.Load()) + 1
	for step := range p.nodes {
		if post(p.nodes[(first+step)%len(p.nodes)]+"/read", request, &response, 700*time.Millisecond) {
			return response, true
		}
	}
	return response, false
}

// write suspects the next node whenever one fails.
func (p *proxy) write(request entry) (response entry, ok bool) {
	begin := time.Now()
	for tries := 0; tries < len(p.nodes) && time.Since(begin) < 2500*time.Millisecond; tries++ {
		leader := p.leader.Load()
		if post(p.nodes[leader]+"/write", request, &response, 2*time.Second) {
			return response, true
		}
		p.leader.CompareAndSwap(leader, (leader+1)%int32(len(p.nodes)))
	}
	return response, false
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/grpc")
	frame, err := io.ReadAll(r.Body)
	call := map[string]func(entry) (entry, bool){"/kv.Store/Read": p.read, "/kv.Store/Write": p.write}[r.URL.Path]
	if err != nil || len(frame) < 5 || call == nil {
		w.Header().Set("Grpc-Status", "12")
		return
	}
	response, ok := call(decode(frame[5:]))
	if !ok {
		w.Header().Set("Grpc-Status", "14")
		return
	}
	w.Write(encode(response.Value))
	w.Header().Set(http.TrailerPrefix+"Grpc-Status", "0")
}

// decode reads the strings with the numbers 1 and 2.
func decode(message []byte) entry {
	fields := map[byte]string{}
	for len(message) > 0 {
		length, size := binary.Uvarint(message[1:])
		end := 1 + size + int(length)
		fields[message[0]>>3] = string(message[1+size : end])
		message = message[end:]
	}
	return entry{Key: fields[1], Value: fields[2]}
}

// encode frames a message whose string with the number 1 is the value.
func encode(value string) []byte {
	var message []byte
	if value != "" {
		message = append(binary.AppendUvarint([]byte{1<<3 | 2}, uint64(len(value))), value...)
	}
	return append(binary.BigEndian.AppendUint32([]byte{0}, uint32(len(message))), message...)
}

func runProxy(port string, nodes []string) {
	log.Fatal(http.ListenAndServe("127.0.0.1:"+port, h2c.NewHandler(&proxy{nodes: nodes}, &http2.Server{})))
}
