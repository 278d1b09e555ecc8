// Package transport carries the lab's remote calls over UDP, so that Ordeal can lose, delay and
// reorder each request and reply by itself.
//
// As in the lab, a call runs at most once, in a goroutine of its own, and values are copied with
// gob: unexported fields are dropped, and a zero does not overwrite a field of a reused reply.
package transport

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"math/rand"
	"net/netip"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"raftlab/rawio"
)

// The lab's network delays a reply by up to about 2 s, and a failure by up to 7 s.
const callTimeout = 2 * time.Second

// An Observer is told of a node's messages before Raft or the network gets them. from is the
// caller's index.
type Observer interface {
	SendsCall(method string, args reflect.Value)
	ReceivesReply(reply reflect.Value)
	ReceivesCall(from int, method string, args reflect.Value)
	SendsReply(from int, method string, args, reply reflect.Value)
}

// An Observer is also a CallWatcher if it needs to know which call a reply belongs to.
type CallWatcher interface {
	// If onReply is not nil, it is called once reply is filled in, and before Raft gets it.
	Calls(to int, method string, args, reply reflect.Value) (onReply func())
	IsCalled(method string)
}

// Network is one node's access to the others.
type Network struct {
	// Peers has an end for each node, including this one.
	Peers []*ClientEnd

	me       int
	observer Observer
	socket   *rawio.Socket
	lastID   atomic.Int64
	pending  sync.Map // From the ID of a call to the channel for its reply.
}

// ClientEnd makes calls to one node.
type ClientEnd struct {
	network *Network
	address netip.AddrPort
	index   int
}

// Listen binds addresses[me].
func Listen(addresses []string, me int, observer Observer) (*Network, error) {
	n := &Network{me: me, observer: observer}
	// A late reply to this node's previous process must not match a new call.
	n.lastID.Store(rand.Int63n(1 << 46))
	for _, text := range addresses {
		address, err := rawio.Resolve(text)
		if err != nil {
			return nil, err
		}
		n.Peers = append(n.Peers, &ClientEnd{n, address, len(n.Peers)})
	}
	var err error
	n.socket, err = rawio.ListenUDP(n.Peers[me].address)
	return n, err
}

// Call runs a method such as "Raft.RequestVote", and reports whether its reply came in time.
func (end *ClientEnd) Call(method string, args, reply any) bool {
	id := end.network.lastID.Add(1)
	replied := make(chan []byte, 1)
	end.network.pending.Store(id, replied)
	defer end.network.pending.Delete(id)
	name := method[strings.LastIndex(method, ".")+1:]
	end.network.observer.SendsCall(name, reflect.ValueOf(args))
	var onReply func()
	if watcher, ok := end.network.observer.(CallWatcher); ok {
		onReply = watcher.Calls(end.index, name, reflect.ValueOf(args), reflect.ValueOf(reply))
	}
	end.send(packet{Type: name, ID: id}, args)

	timeout := time.NewTimer(callTimeout)
	defer timeout.Stop()
	select {
	case body := <-replied:
		if err := decode(body, reply); err != nil {
			panic(fmt.Sprintf("the reply of %s cannot be decoded: %v", method, err))
		}
		end.network.observer.ReceivesReply(reflect.ValueOf(reply))
		if onReply != nil {
			onReply()
		}
		return true
	case <-timeout.C:
		return false
	}
}

func (end *ClientEnd) send(p packet, value any) {
	var body bytes.Buffer
	if err := gob.NewEncoder(&body).Encode(value); err != nil {
		panic(fmt.Sprintf("%s cannot be encoded: %v", p.Type, err))
	}
	p.From, p.Gob = end.network.me, body.Bytes()
	for _, datagram := range p.datagrams(value) {
		end.network.socket.Send(end.address, datagram)
	}
}

func decode(body []byte, into any) error {
	return gob.NewDecoder(bytes.NewReader(body)).Decode(into)
}

// Serve passes requests to the methods of receiver, and replies to their callers. It never returns.
func (n *Network) Serve(receiver any) {
	messages := assembler{}
	buffer := make([]byte, 1<<16)
	for {
		p, err := parse(n.socket.Receive(buffer))
		if err != nil {
			continue
		}
		whole, isComplete := messages.add(p)
		if !isComplete {
			continue
		}
		p.Gob = whole
		if p.InReplyTo == 0 {
			go n.handle(p, receiver)
		} else if replied, isWaiting := n.pending.LoadAndDelete(p.InReplyTo); isWaiting {
			replied.(chan []byte) <- p.Gob
		}
	}
}

func (n *Network) handle(request packet, receiver any) {
	name := request.Type
	method := reflect.ValueOf(receiver).MethodByName(name)
	if !method.IsValid() || method.Type().NumIn() != 2 || method.Type().In(1).Kind() != reflect.Pointer {
		panic(fmt.Sprintf("a peer called %s, but Raft has no exported method %s(args, *reply)", name, name))
	}
	args := reflect.New(method.Type().In(0))
	reply := reflect.New(method.Type().In(1).Elem())
	if err := decode(request.Gob, args.Interface()); err != nil {
		panic(fmt.Sprintf("the arguments of %s cannot be decoded: %v", name, err))
	}
	n.observer.ReceivesCall(request.From, name, args.Elem())
	if watcher, ok := n.observer.(CallWatcher); ok {
		watcher.IsCalled(name)
	}
	method.Call([]reflect.Value{args.Elem(), reply})
	n.observer.SendsReply(request.From, name, args.Elem(), reply)
	n.Peers[request.From].send(packet{Type: name + "Reply", InReplyTo: request.ID}, reply.Interface())
}
