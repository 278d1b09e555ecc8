package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// A layout is where the lab of some years keeps its packages, relative to go.mod.
type layout struct {
	raft string
	// The package that declares ApplyMsg.
	api string
	// The package that declares Persister, and the template that replaces it.
	persister, persisterTemplate string
	// The course's own files in the Raft package.
	testerFiles []string
}

// The newest comes first, since a checkout may still have the folder of an earlier year.
var layouts = []layout{
	{
		raft:              "raft1",
		api:               "raftapi",
		persister:         "tester1",
		persisterTemplate: "tester",
		testerFiles:       []string{"proxy.go", "server.go", "test.go"},
	},
	{
		raft:              "raft",
		api:               "raft",
		persister:         "raft",
		persisterTemplate: "persister",
		testerFiles:       []string{"config.go", "persister.go"},
	},
}

const expectedLayouts = `Expected, in the folder itself or in its src/:
  go.mod, raft1/ and raftapi/ (6.5840 of 2025 and 2026), or
  go.mod and raft/, with Persister.Save (6.5840 of 2023 and 2024).`

// A lab is a checkout with a known layout.
type lab struct {
	layout
	// The folder that has go.mod.
	folder string
}

func findLab(root string) (lab, error) {
	for _, folder := range []string{filepath.Join(root, "src"), root} {
		if _, err := os.Stat(filepath.Join(folder, "go.mod")); err != nil {
			continue
		}
		for _, layout := range layouts {
			found := lab{layout, folder}
			if len(found.sources(layout.raft)) > 0 && len(found.sources(layout.api)) > 0 {
				return found, found.checkPersister()
			}
		}
	}
	return lab{}, errors.New("found no Raft lab. " + expectedLayouts)
}

// checkPersister recognises the labs before 2023, which have the same folders but other rules.
func (l lab) checkPersister() error {
	text, err := os.ReadFile(l.path(l.persister, "persister.go"))
	if err == nil && !strings.Contains(string(text), " Save(") {
		return fmt.Errorf("%s/persister.go has no method Save. %s", l.persister, expectedLayouts)
	}
	return nil
}

func (l lab) path(names ...string) string {
	return filepath.Join(l.folder, filepath.Join(names...))
}

// sources returns the paths of a package's Go files, without tests and files that Go ignores.
func (l lab) sources(folder string) []string {
	var paths []string
	entries, _ := os.ReadDir(l.path(folder))
	for _, entry := range entries {
		name := entry.Name()
		isIgnored := name[0] == '.' || name[0] == '_' || strings.HasSuffix(name, "_test.go")
		if strings.HasSuffix(name, ".go") && !isIgnored {
			paths = append(paths, l.path(folder, name))
		}
	}
	return paths
}

func (l lab) isTesterFile(path string) bool {
	for _, name := range l.testerFiles {
		if path == l.path(l.raft, name) {
			return true
		}
	}
	return false
}
