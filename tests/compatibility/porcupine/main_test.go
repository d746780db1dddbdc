package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestVerdicts(t *testing.T) {
	a, b, absent := value{true, "a"}, value{true, "b"}, value{}
	for name, test := range map[string]struct {
		ops  []operation
		want int
	}{
		"an unknown write is applied late": {
			[]operation{unknown(put(1, a)), put(2, b), get(3, b), get(4, a)}, linearizable},
		"an unknown write is never applied": {
			[]operation{unknown(put(1, a)), get(2, absent)}, linearizable},
		"an unknown write is applied before its request": {
			[]operation{get(1, a), unknown(put(2, a))}, notLinearizable},
		"an unknown write is applied twice": {
			[]operation{unknown(put(1, a)), get(2, a), put(3, b), get(4, a)}, notLinearizable},
		"an unknown cas ignores its condition": {
			[]operation{unknown(cas(1, a, b)), get(2, b)}, notLinearizable},
		"a cas succeeds although the value differs": {
			[]operation{put(1, a), cas(2, absent, b)}, notLinearizable},
		"an acknowledged write is lost": {
			[]operation{put(1, a), get(2, absent)}, notLinearizable},
	} {
		if got := judge(history{"key": test.ops}, time.Minute, html(t)); got != test.want {
			t.Errorf("%s: exit code %d, want %d", name, got, test.want)
		}
	}
}

func TestATimeoutIsNotAPass(t *testing.T) {
	// To reject the get, the checker must try every subset of the puts.
	var ops []operation
	for i := range 60 {
		ops = append(ops, unknown(put(1, value{true, fmt.Sprint(i)})))
	}
	ops = append(ops, get(2, value{true, "never written"}))

	if got := judge(history{"key": ops}, time.Millisecond, html(t)); got != undecided {
		t.Errorf("exit code %d, want %d", got, undecided)
	}
}

func TestRejectsAnEmptyOrDamagedFile(t *testing.T) {
	const valid = `{"request":{"type":"get"},"response":{"value":null}}`
	for _, text := range []string{"", valid + `{"request":`, valid + `{"renamed":{}}`} {
		if _, err := readHistory(strings.NewReader(text)); err == nil {
			t.Errorf("accepted %q", text)
		}
	}
}

func html(t *testing.T) string {
	return filepath.Join(t.TempDir(), "porcupine.html")
}

func get(at int64, v value) operation {
	return operation{Request: request{Nanos: at, Type: "get"}, Response: &response{Nanos: at, Value: v}}
}

func put(at int64, v value) operation {
	return acknowledged(request{Nanos: at, Type: "put", Value: v})
}

func cas(at int64, expected, v value) operation {
	return acknowledged(request{Nanos: at, Type: "cas", Expected: expected, Value: v})
}

func acknowledged(write request) operation {
	return operation{Request: write, Response: &response{Nanos: write.Nanos, Changed: true}}
}

func unknown(op operation) operation {
	op.Response = nil
	return op
}
