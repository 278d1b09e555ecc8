package transport

import (
	"bytes"
	"encoding/json"
	"testing"
)

func TestLongMessageArrivesOnce(t *testing.T) {
	body := bytes.Repeat([]byte("0123456789a"), 20_000)
	datagrams := packet{Type: "Append", ID: 1, Gob: body}.datagrams(struct{ From string }{"a"})
	datagrams = append(datagrams, datagrams...)
	messages := assembler{}
	var received [][]byte
	for i := len(datagrams) - 1; i >= 0; i-- {
		p, err := parse(datagrams[i])
		if err != nil || !json.Valid(datagrams[i]) || len(datagrams[i])+shownBytesMax > 65_507 {
			t.Fatalf("datagram %d of %d bytes is unusable: %v", i, len(datagrams[i]), err)
		}
		if whole, isComplete := messages.add(p); isComplete {
			received = append(received, whole)
		}
	}
	if len(received) != 1 || !bytes.Equal(received[0], body) {
		t.Errorf("got %d messages, want the one that was sent", len(received))
	}
}

func TestShownFields(t *testing.T) {
	type Base struct{ Term int }
	message := &struct {
		Base
		Entries []int
		Data    []byte
		hidden  int
	}{Base{2}, []int{1, 2, 3, 4}, []byte("abc"), 1}
	if got := string(shownFields(message)); got != `"Data":"3 bytes","Entries":[1,"2 more",4],"Term":2,` {
		t.Error(got)
	}
}
