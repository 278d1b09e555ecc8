package storage

import (
	"encoding/binary"
	"hash/crc32"
)

// A record is everything that one Save stores.
//
// On disk it is the sequence number, each part after its length, and a checksum of all that. The
// numbers have four bytes. Whatever follows is left over from a longer record.
type record struct {
	sequence              uint32
	state, snapshot, note []byte
}

const numberSize = 4

func (r record) encode() []byte {
	data := binary.BigEndian.AppendUint32(nil, r.sequence)
	for _, part := range [][]byte{r.state, r.snapshot, r.note} {
		data = binary.BigEndian.AppendUint32(data, uint32(len(part)))
		data = append(data, part...)
	}
	return binary.BigEndian.AppendUint32(data, crc32.ChecksumIEEE(data))
}

// decode returns the empty record, with sequence number 0, for a file that is new or torn.
func decode(data []byte) record {
	var r record
	end := numberSize
	for _, part := range []*[]byte{&r.state, &r.snapshot, &r.note} {
		start := end + numberSize
		if start > len(data) {
			return record{}
		}
		end = start + int(binary.BigEndian.Uint32(data[end:]))
		if end+numberSize > len(data) {
			return record{}
		}
		*part = data[start:end]
	}
	if binary.BigEndian.Uint32(data[end:]) != crc32.ChecksumIEEE(data[:end]) {
		return record{}
	}
	r.sequence = binary.BigEndian.Uint32(data)
	return r
}
