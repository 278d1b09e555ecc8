package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"sort"
	"strings"
)

// A place is where the simulator may pause a goroutine.
type place struct {
	// Such as "Raft.apply: lock 2", for the second lock in that method. Stored failures refer to
	// it, so it depends on nothing outside its function.
	name string
	at   token.Pos
}

// withPauses returns the text of a file with a call at each place, or "" if it has no place. All
// lines keep their numbers. shownPath is for reports, and number is unique among the files.
func withPauses(file source, shownPath string, number int, started names) string {
	places := placesIn(file, started)
	if len(places) == 0 {
		return ""
	}
	var text, table strings.Builder
	copied := 0
	insert := func(at token.Pos, code string) {
		offset := positions.Position(at).Offset
		fmt.Fprintf(&text, "%s;%s", file.text[copied:offset], code)
		copied = offset
	}
	insert(file.Name.End(), `import raftlabSimulator "raftlab/simulator"`)
	for i, place := range places {
		insert(place.at, fmt.Sprintf("raftlabPlaces%d[%d].Visit();", number, i))
		line := positions.PositionFor(place.at, false).Line
		fmt.Fprintf(&table, "{Text: %q},\n", fmt.Sprintf("%s\n%s:%d\x00", place.name, shownPath, line))
	}
	text.Write(file.text[copied:])
	fmt.Fprintf(&text, "\nvar raftlabPlaces%d = [...]raftlabSimulator.Place{\n%s}\n", number, &table)
	// The overlay puts a line in front, and Go accepts a byte order mark only at the start.
	return strings.TrimPrefix(text.String(), "\ufeff")
}

// startedFunctions returns the functions and methods that a go statement names.
func startedFunctions(solution []source) names {
	started := names{}
	for _, file := range solution {
		ast.Inspect(file.File, func(node ast.Node) bool {
			if statement, ok := node.(*ast.GoStmt); ok {
				started[calledName(statement.Call)] = true
			}
			return true
		})
	}
	return started
}

// placesIn returns the places in the order of the text.
func placesIn(file source, started names) []place {
	var places []place
	for _, declaration := range file.Decls {
		function, ok := declaration.(*ast.FuncDecl)
		// A sample of the state should take no time. A wrapper of a lock has its places in its callers.
		if !ok || function.Body == nil || function.Name.Name == "GetState" || lockKind(function.Name.Name) != "" {
			continue
		}
		finder := placeFinder{function: qualifiedName(function), counts: map[string]int{}}
		if started[function.Name.Name] {
			finder.addStart(function.Body)
		}
		ast.Inspect(function.Body, finder.visit)
		places = append(places, finder.places...)
	}
	sort.SliceStable(places, func(a, b int) bool { return places[a].at < places[b].at })
	return places
}

// A placeFinder collects the places of one function: before each lock, send and select, after each
// unlock, and at the start of each goroutine.
type placeFinder struct {
	function string
	counts   map[string]int // By kind.
	places   []place
}

func (f *placeFinder) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.GoStmt:
		if literal, ok := node.Call.Fun.(*ast.FuncLit); ok {
			f.addStart(literal.Body)
		}
	case *ast.BlockStmt:
		f.addAmong(node.List)
	case *ast.CaseClause:
		f.addAmong(node.Body)
	case *ast.CommClause:
		f.addAmong(node.Body)
	}
	return true
}

func (f *placeFinder) addStart(body *ast.BlockStmt) {
	if needsPlaceBefore(body.List) {
		f.add("go", body.Lbrace+1)
	}
}

func (f *placeFinder) addAmong(statements []ast.Stmt) {
	for i, statement := range statements {
		switch kind := kindOf(statement); kind {
		case "lock", "send", "select":
			f.add(kind, statement.Pos())
		case "unlock":
			if needsPlaceBefore(statements[i+1:]) {
				f.add(kind, statement.End())
			}
		}
	}
}

func (f *placeFinder) add(kind string, at token.Pos) {
	f.counts[kind]++
	f.places = append(f.places, place{fmt.Sprintf("%s: %s %d", f.function, kind, f.counts[kind]), at})
}

// needsPlaceBefore is false if the first statement has a place of its own, or only leaves. The
// usual fix of a race adds an unlock and a return, which then renames no place.
func needsPlaceBefore(statements []ast.Stmt) bool {
	return len(statements) == 0 || kindOf(statements[0]) == ""
}

func kindOf(statement ast.Stmt) string {
	switch statement := statement.(type) {
	case *ast.SendStmt:
		return "send"
	case *ast.SelectStmt:
		return "select"
	case *ast.ReturnStmt, *ast.BranchStmt:
		return "jump"
	case *ast.ExprStmt:
		if call, ok := statement.X.(*ast.CallExpr); ok {
			return lockKind(calledName(call))
		}
	}
	return ""
}

// lockKind goes by the name alone, since a pause is legal anywhere.
func lockKind(function string) string {
	switch strings.ToLower(function) {
	case "lock", "rlock":
		return "lock"
	case "unlock", "runlock":
		return "unlock"
	}
	return ""
}

func calledName(call *ast.CallExpr) string {
	switch function := call.Fun.(type) {
	case *ast.Ident:
		return function.Name
	case *ast.SelectorExpr:
		return function.Sel.Name
	}
	return ""
}

func qualifiedName(function *ast.FuncDecl) string {
	if function.Recv.NumFields() > 0 {
		if receiver := identifiersIn(function.Recv.List[0].Type); len(receiver) > 0 {
			return receiver[0].Name + "." + function.Name.Name
		}
	}
	return function.Name.Name
}
