package transport

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// A packet is a request or a reply, or one part of a long one. It travels as a JSON object.
//
// Ordeal ignores msg_id and in_reply_to when it folds repeated messages in events.txt.
type packet struct {
	Type      string `json:"type"`
	From      int    `json:"from"`
	ID        int64  `json:"msg_id,omitempty"`
	InReplyTo int64  `json:"in_reply_to,omitempty"`
	Part      int    `json:"part,omitempty"`
	LastPart  int    `json:"last_part,omitempty"`
	Gob       []byte `json:"gob"`
}

// A part in base64 and the shown fields fit in a datagram together.
const partBytesMax = 42_000

// datagrams encodes the packet. value is what its Gob holds.
func (p packet) datagrams(value any) [][]byte {
	var all [][]byte
	shown := shownFields(value)
	body := bytes.NewBuffer(p.Gob)
	for p.LastPart = (body.Len() - 1) / partBytesMax; p.Part <= p.LastPart; p.Part++ {
		p.Gob = body.Next(partBytesMax)
		own, _ := json.Marshal(p)
		all = append(all, fmt.Appendf(nil, "{%s\n%s", shown, own[1:]))
	}
	return all
}

// parse skips the first line, which has the shown fields. Go would take a lab's From for "from".
func parse(datagram []byte) (packet, error) {
	var p packet
	_, own, _ := bytes.Cut(datagram, []byte("\n"))
	err := json.Unmarshal(append([]byte("{"), own...), &p)
	return p, err
}

type messageKey struct {
	from          int
	id, inReplyTo int64
}

// An assembler joins the parts of messages, and drops duplicates. A complete message maps to nil.
type assembler map[messageKey]map[int][]byte

// add returns the whole Gob if this packet was the last one missing.
func (a assembler) add(p packet) (whole []byte, isComplete bool) {
	key := messageKey{p.From, p.ID, p.InReplyTo}
	if _, isKnown := a[key]; !isKnown {
		a[key] = map[int][]byte{}
	}
	parts := a[key]
	if parts == nil {
		return nil, false
	}
	parts[p.Part] = p.Gob
	if len(parts) <= p.LastPart {
		return nil, false
	}
	a[key] = nil
	for i := 0; i <= p.LastPart; i++ {
		whole = append(whole, parts[i]...)
	}
	return whole, true
}
