package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"strings"
)

var positions = token.NewFileSet()

// A source is a parsed Go file.
type source struct {
	*ast.File
	path string
	text []byte
}

// parseRaft reads the Raft package, in which the course's tester lies beside the solution.
func parseRaft(l lab) (solution, tester []source, err error) {
	for _, path := range l.sources(l.raft) {
		file := source{path: path}
		if file.text, err = os.ReadFile(path); err != nil {
			return nil, nil, err
		}
		if file.File, err = parser.ParseFile(positions, path, file.text, 0); err != nil {
			return nil, nil, err
		}
		if l.isTesterFile(path) {
			tester = append(tester, file)
		} else {
			solution = append(solution, file)
		}
	}
	return solution, tester, nil
}

// withoutTester returns new texts for the tester's files, which need the course's network. Only
// the declarations that the solution uses remain, such as a constant or a helper function.
func withoutTester(solution, tester []source) map[string]string {
	used := names{"Make": true, "Raft": true}
	for _, file := range solution {
		used.addFrom(file, file.File)
	}
	kept := map[ast.Decl]bool{}
	for before := -1; before != len(kept); {
		before = len(kept)
		for _, file := range tester {
			for _, declaration := range file.Decls {
				if !kept[declaration] && used.needs(declaration) {
					kept[declaration] = true
					used.addFrom(file, declaration)
				}
			}
		}
	}
	texts := map[string]string{}
	for _, file := range tester {
		texts[file.path] = file.reducedTo(kept)
	}
	return texts
}

// isConditional reports whether the service has to call CondInstallSnapshot. Many solutions keep
// that method from an earlier year without using it, so their tester decides, if they have one.
func isConditional(solution, tester []source) bool {
	const method = "CondInstallSnapshot"
	if len(tester) > 0 {
		return mentions(tester, method) > 0
	}
	// A second mention is a call by the solution itself.
	return mentions(solution, method) == 1
}

func mentions(files []source, name string) (count int) {
	for _, file := range files {
		for _, identifier := range identifiersIn(file.File) {
			if identifier.Name == name {
				count++
			}
		}
	}
	return count
}

// names is a set of imports and package-level names.
type names map[string]bool

// addFrom adds the names that a part of a file refers to, except Persister, which is replaced.
func (n names) addFrom(file source, part ast.Node) {
	for _, name := range file.Unresolved {
		if contains(part, name.Pos()) {
			n[name.Name] = true
		}
	}
	ast.Inspect(part, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok && name.Obj != nil && name.Obj == file.Scope.Lookup(name.Name) {
			n[name.Name] = true
		}
		return true
	})
	delete(n, "Persister")
}

// needs reports whether a declaration is of one of the names, or is a method of one.
func (n names) needs(declaration ast.Decl) bool {
	var declared []*ast.Ident
	switch declaration := declaration.(type) {
	case *ast.FuncDecl:
		declared = []*ast.Ident{declaration.Name}
		if declaration.Recv != nil {
			declared = identifiersIn(declaration.Recv.List[0].Type)
		}
	case *ast.GenDecl:
		for _, spec := range declaration.Specs {
			switch spec := spec.(type) {
			case *ast.ValueSpec:
				declared = append(declared, spec.Names...)
			case *ast.TypeSpec:
				declared = append(declared, spec.Name)
			}
		}
	}
	for _, name := range declared {
		if n[name.Name] {
			return true
		}
	}
	return false
}

// reducedTo returns the file with only these declarations and their imports, on their old lines.
func (file source) reducedTo(kept map[ast.Decl]bool) string {
	var imports, body strings.Builder
	used := names{}
	for _, declaration := range file.Decls {
		if kept[declaration] {
			used.addFrom(file, declaration)
			start, end := positions.Position(declaration.Pos()), positions.Position(declaration.End())
			fmt.Fprintf(&body, "//line %s\n%s\n", start, file.text[start.Offset:end.Offset])
		}
	}
	for _, spec := range file.Imports {
		name := path.Base(strings.Trim(spec.Path.Value, `"`))
		if spec.Name != nil {
			name = spec.Name.Name
		} else if name == "tester1" {
			name = "tester"
		}
		if used[name] {
			fmt.Fprintf(&imports, "import %s %s\n", name, spec.Path.Value)
		}
	}
	return fmt.Sprintf("package %s\n%s%s", file.Name, &imports, &body)
}

func contains(node ast.Node, position token.Pos) bool {
	return node.Pos() <= position && position < node.End()
}

func identifiersIn(root ast.Node) []*ast.Ident {
	var all []*ast.Ident
	ast.Inspect(root, func(node ast.Node) bool {
		if name, ok := node.(*ast.Ident); ok {
			all = append(all, name)
		}
		return true
	})
	return all
}
