package main

import (
	"go/parser"
	"testing"
)

func TestOlderGoRefusesWhatItWouldChange(t *testing.T) {
	for code, differs := range map[string]bool{
		"for i := range peers { go func() { send(i) }() }":         true,
		"for i := 0; i < 3; i++ { keep(&i) }":                      true,
		"timer.Reset(1)":                                           true,
		"for i := range peers { go send(i, &Args{i}) }":            false,
		"for i := range peers { go func(i int) { send(i) }(i) }":   false,
		"for i := range peers { i := i; go func() { send(i) }() }": false,
	} {
		file, err := parser.ParseFile(positions, "raft.go", "package raft; func f() {"+code+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		for v, isRefused := range map[versions]bool{{23, 19}: differs, {21, 19}: false, {26, 23}: false} {
			if err := v.check([]source{{File: file}}); (err != nil) != isRefused {
				t.Errorf("%s with %+v: got %v", code, v, err)
			}
		}
	}
}
