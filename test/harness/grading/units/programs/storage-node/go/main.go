// A leader that sends each write in goroutines of its own. Each line has its number, and a follower takes only the next.
package main

import (
	"bytes"
	"encoding/json"
	"net/http"
	"os"
	"sync"
	"time"
)

type line = map[string]json.RawMessage

func numberOf(each line) (number int) {
	must(json.Unmarshal(each["_seq"], &number))
	return number
}

type journal struct {
	mu    sync.Mutex
	file  *os.File
	lines []line
}

func (j *journal) open(path string) {
	var err error
	j.file, err = os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	must(err)
	content, err := os.ReadFile(path)
	must(err)
	whole := content[:bytes.LastIndexByte(content, '\n')+1]
	must(j.file.Truncate(int64(len(whole))))
	for decoder := json.NewDecoder(bytes.NewReader(whole)); decoder.More(); {
		var each line
		must(decoder.Decode(&each))
		j.lines = append(j.lines, each)
	}
}

func (j *journal) write(each line) {
	must(json.NewEncoder(j.file).Encode(each))
	j.lines = append(j.lines, each)
}

// add returns the number of the new line.
func (j *journal) add(each line) int {
	j.mu.Lock()
	defer j.mu.Unlock()
	number := len(j.lines) + 1
	each["_seq"], _ = json.Marshal(number)
	j.write(each)
	must(j.file.Sync())
	return number
}

// accept returns the number of the last line.
func (j *journal) accept(lines []line) int {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, each := range lines {
		if numberOf(each) == len(j.lines)+1 {
			j.write(each)
		}
	}
	must(j.file.Sync())
	return len(j.lines)
}

func (j *journal) after(number int) []line {
	j.mu.Lock()
	defer j.mu.Unlock()
	if number > len(j.lines) {
		return nil
	}
	return append([]line{}, j.lines[number:]...)
}

var (
	isLeader  = os.Getenv("ES_LIDER") == "1"
	followers []string
	book      journal
)

// replicate sends the lines, and then those that the follower turns out to lack. It returns the follower's last number.
func replicate(follower string, lines []line, wanted int) (last int) {
	if post(follower+"/replicar", lines, &last, time.Second) && last < wanted {
		post(follower+"/replicar", book.after(last), &last, time.Second)
	}
	return last
}

func escribir(_ *http.Request, written line) (int, any) {
	if !isLeader {
		return 403, object{"error": "not the leader"}
	}
	number := book.add(written)
	results := make(chan bool, len(followers))
	for _, each := range followers {
		go func(follower string) { results <- replicate(follower, []line{written}, number) >= number }(each)
	}
	confirmations := 0
	for range followers {
		if <-results {
			confirmations++
		}
		if 2*confirmations >= len(followers) {
			return 200, object{"status": "success"}
		}
	}
	return 500, object{"error": "too few confirmations"}
}

func replicar(_ *http.Request, lines []line) (int, any) {
	if isLeader {
		return 403, object{"error": "this is the leader"}
	}
	return 200, book.accept(lines)
}

func watch(follower string) {
	for range time.Tick(3 * time.Second) {
		replicate(follower, nil, len(book.after(0)))
	}
}

func main() {
	book.open("log_" + os.Getenv("NODE_ID") + ".txt")
	if isLeader {
		must(json.Unmarshal([]byte(os.Getenv("SEGUIDORES")), &followers))
	}
	for _, follower := range followers {
		go watch(follower)
	}
	route("/escribir", escribir)
	route("/replicar", replicar)
	route("/heartbeat", func(*http.Request, struct{}) (int, any) { return 200, object{"status": "success"} })
	serve(os.Getenv("PUERTO"))
}
