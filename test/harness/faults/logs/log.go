// The same node as log.mjs.
package main

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"hash/crc32"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"syscall"
	"time"
)

const headerBytes, bodyBytes = 8, 1000

var (
	mistake = os.Getenv("MISTAKE")
	table   = map[string]uint32{}
	lock    sync.Mutex
	order   = binary.BigEndian
)

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func recoverFrom(folder string) {
	data, err := os.ReadFile(folder + "/log")
	if !errors.Is(err, os.ErrNotExist) {
		must(err)
	}
	size := 0
	for ; size+headerBytes+bodyBytes <= len(data); size += headerBytes + bodyBytes {
		body := data[size+headerBytes:][:bodyBytes]
		isIntact := mistake == "no-checksum" || crc32.ChecksumIEEE(body) == order.Uint32(data[size+4:])
		if order.Uint32(data[size:]) != bodyBytes || !isIntact {
			break
		}
		table[strings.TrimSpace(string(body[:32]))] = order.Uint32(body[bodyBytes-4:])
	}
	// Only the last record can be torn.
	if len(data) > size+headerBytes+bodyBytes && mistake != "corrupt-is-end" {
		log.Fatal("corrupt log")
	}
	must(os.WriteFile(folder+"/log.new", data[:size], 0o644))
	syncPath(folder + "/log.new")
	must(os.Rename(folder+"/log.new", folder+"/log"))
	if mistake != "no-folder-sync" {
		syncPath(folder)
	}
}

func syncPath(path string) {
	file, err := os.Open(path)
	must(err)
	must(file.Sync())
	must(file.Close())
}

func appendTo(file *os.File, key string, value uint32) {
	record := bytes.Repeat([]byte(" "), headerBytes+bodyBytes)
	copy(record[headerBytes:], key)
	order.PutUint32(record[len(record)-4:], value)
	order.PutUint32(record, bodyBytes)
	order.PutUint32(record[4:], crc32.ChecksumIEEE(record[headerBytes:]))
	if _, err := file.Write(record); mistake != "ignores-full-disk" || !errors.Is(err, syscall.ENOSPC) {
		must(err)
	}
	// Stands for the time that a disk takes. On real processes, a write survives once its sync has begun.
	time.Sleep(2 * time.Millisecond)
	if err := file.Sync(); mistake != "ignores-sync-error" {
		must(err)
	}
}

func main() {
	host, port, folder := os.Args[1], os.Args[2], os.Args[3]
	recoverFrom(folder)
	file, err := os.OpenFile(folder+"/log", os.O_WRONLY|os.O_APPEND, 0o644)
	must(err)

	http.HandleFunc("/get/", func(response http.ResponseWriter, request *http.Request) {
		lock.Lock()
		value, isFound := table[strings.TrimPrefix(request.URL.Path, "/get/")]
		lock.Unlock()
		if !isFound {
			response.WriteHeader(http.StatusNotFound)
		}
		json.NewEncoder(response).Encode(map[string]uint32{"value": value})
	})
	http.HandleFunc("/put", func(response http.ResponseWriter, request *http.Request) {
		var write struct {
			Key   string
			Value uint32
		}
		if json.NewDecoder(request.Body).Decode(&write) != nil {
			response.WriteHeader(http.StatusBadRequest)
			return
		}
		lock.Lock()
		defer lock.Unlock()
		appendTo(file, write.Key, write.Value)
		table[write.Key] = write.Value
		response.Write([]byte("{}"))
	})
	log.Fatal(http.ListenAndServe(host+":"+port, nil))
}
