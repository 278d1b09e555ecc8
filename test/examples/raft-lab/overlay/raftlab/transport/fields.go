package transport

import (
	"encoding/json"
	"fmt"
	"reflect"
)

const (
	shownBytesMax = 4_000
	shownItemsMax = 3
	shownDepthMax = 5
)

// Fields returns the exported fields of a struct or a pointer to one, with those of the structs
// that it embeds. For any other value there are none.
func Fields(message reflect.Value) map[string]reflect.Value {
	message = reflect.Indirect(message)
	if message.Kind() != reflect.Struct {
		return nil
	}
	fields := map[string]reflect.Value{}
	for _, field := range reflect.VisibleFields(message.Type()) {
		value, err := message.FieldByIndexErr(field.Index)
		if err != nil || !field.IsExported() || !message.Type().Field(field.Index[0]).IsExported() {
			continue
		}
		if !field.Anonymous || reflect.Indirect(value).Kind() != reflect.Struct {
			fields[field.Name] = value
		}
	}
	return fields
}

// shownFields returns a message's fields as members of a JSON object, each followed by a comma.
//
// They are for people, and for Ordeal's search: it tells messages apart by their true flags and
// non-empty lists, such as a granted vote from a refused one, and entries from a heartbeat.
func shownFields(message any) []byte {
	fields, _ := abridged(reflect.ValueOf(message), 0).(map[string]any)
	text, err := json.Marshal(fields)
	if err != nil || len(fields) == 0 || len(text) > shownBytesMax {
		return nil
	}
	return append(text[1:len(text)-1], ',')
}

// abridged copies a value into plain types, so that encoding it calls no method of the solution.
func abridged(value reflect.Value, depth int) any {
	switch kind := value.Kind(); {
	case !value.IsValid():
		return nil
	case value.CanInt():
		return value.Int()
	case value.CanUint():
		return value.Uint()
	case kind == reflect.Bool:
		return value.Bool()
	case kind == reflect.String:
		return value.String()
	case kind == reflect.Pointer || kind == reflect.Interface:
		return abridged(value.Elem(), depth)
	case kind == reflect.Slice && depth < shownDepthMax:
		return abridgedSlice(value, depth+1)
	case kind == reflect.Struct && depth < shownDepthMax:
		fields := map[string]any{}
		for name, field := range Fields(value) {
			fields[name] = abridged(field, depth+1)
		}
		return fields
	}
	return value.Type().String()
}

func abridgedSlice(slice reflect.Value, depth int) any {
	length := slice.Len()
	if slice.Type().Elem().Kind() == reflect.Uint8 {
		return fmt.Sprint(length, " bytes")
	}
	if length > shownItemsMax {
		first, last := slice.Index(0), slice.Index(length-1)
		return []any{abridged(first, depth), fmt.Sprint(length-2, " more"), abridged(last, depth)}
	}
	items := make([]any, length)
	for i := range items {
		items[i] = abridged(slice.Index(i), depth)
	}
	return items
}
