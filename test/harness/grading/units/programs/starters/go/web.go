// JSON over HTTP, as web.py offers it to programs in Python.
package main

import (
	"bytes"
	"encoding/json"
	"log"
	"net/http"
	"strings"
	"time"
)

type object = map[string]any

// route registers a function that returns a status and a body. Calls overlap, in goroutines.
func route[Body any](pattern string, handle func(*http.Request, Body) (int, any)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		var body Body
		if r.Method == http.MethodPost && json.NewDecoder(r.Body).Decode(&body) != nil {
			http.Error(w, "the body is not JSON", http.StatusBadRequest)
			return
		}
		status, response := handle(r, body)
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Connection", "keep-alive")
		w.WriteHeader(status)
		json.NewEncoder(w).Encode(response)
	})
}

var transport = &http.Transport{MaxIdleConnsPerHost: 8}

// post says whether a response with status 200 arrived. If not, the request may have been handled all the same.
func post(url string, body, response any, timeout time.Duration) bool {
	content, err := json.Marshal(body)
	must(err)
	client := http.Client{Transport: transport, Timeout: timeout}
	reply, err := client.Post(url, "application/json", bytes.NewReader(content))
	if err != nil {
		return false
	}
	defer reply.Body.Close()
	return json.NewDecoder(reply.Body).Decode(response) == nil && reply.StatusCode == http.StatusOK
}

// urls puts a prefix before each element of a list with commas.
func urls(prefix, list string) (all []string) {
	for _, each := range strings.FieldsFunc(list, func(c rune) bool { return c == ',' }) {
		all = append(all, prefix+each)
	}
	return all
}

func serve(port string) {
	log.Fatal(http.ListenAndServe("127.0.0.1:"+port, nil))
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
