package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"runtime"
)

// versions holds minor versions of Go, such as 22 for 1.22.3.
type versions struct{ declared, installed int }

// versionsFor takes the version in go.mod. If there is none, Go assumes 1.16.
func versionsFor(declared string) versions {
	v := versions{declared: 16}
	fmt.Sscanf(declared, "1.%d", &v.declared)
	if _, err := fmt.Sscanf(runtime.Version(), "go1.%d", &v.installed); err != nil {
		v.installed = v.declared // A development version.
	}
	return v
}

// language is the version to compile as. A later one than is installed would start a download.
func (v versions) language() string {
	if v.lacks(v.declared) {
		return fmt.Sprint("1.", v.installed)
	}
	return fmt.Sprint("1.", v.declared)
}

// lacks reports whether the lab may rely on a version that is not installed.
func (v versions) lacks(version int) bool {
	return v.installed < version && version <= v.declared
}

func (v versions) advice() string {
	return fmt.Sprintf("go.mod asks for Go 1.%d, but this is Go 1.%d. Put a newer one first on your PATH (https://go.dev/dl)",
		v.declared, v.installed)
}

// check refuses code that an older Go would compile with another meaning, and so give a bug.
func (v versions) check(solution []source) (err error) {
	refuse := func(node ast.Node, what string) {
		err = fmt.Errorf("%s: %s.\n%s", positions.Position(node.Pos()), what, v.advice())
	}
	for _, file := range solution {
		ast.Inspect(file.File, func(node ast.Node) bool {
			if name := capturedVariable(node); name != nil && v.lacks(22) {
				refuse(name, "before Go 1.22, all iterations of the loop share "+name.Name)
			}
			if call, ok := node.(*ast.SelectorExpr); ok && call.Sel.Name == "Reset" && v.lacks(23) {
				refuse(call, "before Go 1.23, a timer may still fire after Reset")
			}
			return err == nil
		})
	}
	return err
}

// capturedVariable returns a use of a loop's variable that may outlive its iteration, or nil.
func capturedVariable(loop ast.Node) (captured *ast.Ident) {
	var body *ast.BlockStmt
	switch loop := loop.(type) {
	case *ast.ForStmt:
		body = loop.Body
	case *ast.RangeStmt:
		body = loop.Body
	default:
		return nil
	}
	ast.Inspect(body, func(node ast.Node) bool {
		for _, name := range referencesHeldBy(node) {
			if name.Obj != nil && contains(loop, name.Obj.Pos()) && !contains(body, name.Obj.Pos()) {
				captured = name
			}
		}
		return captured == nil
	})
	return captured
}

// referencesHeldBy returns the names whose address a closure, a goroutine's receiver or & may take.
func referencesHeldBy(node ast.Node) []*ast.Ident {
	switch node := node.(type) {
	case *ast.FuncLit:
		return identifiersIn(node.Body)
	case *ast.GoStmt:
		return identifiersIn(node.Call.Fun)
	case *ast.UnaryExpr:
		if _, isNew := node.X.(*ast.CompositeLit); node.Op == token.AND && !isNew {
			return identifiersIn(node.X)
		}
	}
	return nil
}
