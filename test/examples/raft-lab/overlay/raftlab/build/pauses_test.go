package main

import (
	"fmt"
	"go/parser"
	"strings"
	"testing"
)

const sample = `package raft // A comment.
func (rf *Raft) GetState() { rf.mu.Lock() }
func (rf *Raft) lock() { rf.mu.Lock() }
func (rf *Raft) send() {
	prepare()
	rf.lock()
	rf.mu.Unlock() // A comment.
	go func() { call() }()
	select {
	case rf.out <- 1:
		rf.out <- 2
	}
}
func start() { go rf.send() } // No newline follows.`

func parsed(t *testing.T, text string) []source {
	t.Helper()
	file, err := parser.ParseFile(positions, "raft.go", text, 0)
	if err != nil {
		t.Fatal(err)
	}
	return []source{{File: file, text: []byte(text)}}
}

func linesByPlace(files []source) map[string]int {
	lines := map[string]int{}
	for _, place := range placesIn(files[0], startedFunctions(files)) {
		lines[strings.TrimPrefix(place.name, "Raft.send: ")] = positions.Position(place.at).Line
	}
	return lines
}

func TestPlacesKeepTheirNames(t *testing.T) {
	edited := strings.NewReplacer(
		"func (rf *Raft) send", "func other() { mu.Lock() }; func (rf *Raft) send",
		"rf.lock()", "rf.lock(); if stale { rf.mu.Unlock(); return }",
	).Replace(sample)
	for _, text := range []string{sample, edited} {
		lines := linesByPlace(parsed(t, text))
		delete(lines, "other: lock 1")
		if got := fmt.Sprint(lines); got != "map[go 1:4 go 2:8 lock 1:6 select 1:9 send 1:11 unlock 1:7]" {
			t.Error(got)
		}
	}
}

func TestPausesKeepLines(t *testing.T) {
	for _, text := range []string{sample, "\ufeff" + strings.ReplaceAll(sample, "\n", "\r\n")} {
		files := parsed(t, text)
		paused := withPauses(files[0], "raft/raft.go", 0, startedFunctions(files))
		got, want := linesByPlace(parsed(t, "//line raft.go:1\n"+paused)), linesByPlace(files)
		if fmt.Sprint(got) != fmt.Sprint(want) || strings.Count(paused, ".Visit()") != len(want) {
			t.Error(paused)
		}
	}
}

func TestWhoCallsCondInstallSnapshot(t *testing.T) {
	const declares, calls = "; func (rf *Raft) CondInstallSnapshot() {}", "; func f() { rf.CondInstallSnapshot() }"
	with := func(code string) []source { return parsed(t, "package raft"+code) }
	for name, test := range map[string]struct {
		solution, tester []source
		want             bool
	}{
		"the tester":          {with(declares), with(calls), true},
		"nobody":              {with(declares), with(""), false},
		"a missing tester":    {with(declares), nil, true},
		"the solution itself": {with(declares + calls), nil, false},
	} {
		if isConditional(test.solution, test.tester) != test.want {
			t.Error(name)
		}
	}
}
