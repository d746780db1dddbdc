package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
)

// An operation is one line of the file that ChaosIT writes (see HistoryFile.java).
type operation struct {
	Client   int
	Key      string
	Request  request
	Response *response // nil if the outcome is unknown
}

type request struct {
	Nanos    int64
	Type     string // get, put, delete or cas (compare-and-set)
	Expected value  // of a cas
	Value    value  // of a put or cas
}

type response struct {
	Nanos   int64
	Value   value // of a get
	Changed bool  // false for a get, a failed cas, and a delete of an absent key
}

// A value is the content of a key. The zero value, null in JSON, means that the key is absent.
type value struct {
	exists bool
	text   string
}

func (v *value) UnmarshalJSON(data []byte) error {
	v.exists = string(data) != "null"
	return json.Unmarshal(data, &v.text)
}

func (v value) String() string {
	if !v.exists {
		return "absent"
	}
	return v.text
}

// A history holds the operations on each key, in the order of their requests.
type history map[string][]operation

// readHistory is strict, because a history that was lost or misread could pass the check.
func readHistory(reader io.Reader) (history, error) {
	decoder := json.NewDecoder(reader)
	decoder.DisallowUnknownFields()
	h := history{}
	completed := false
	for line := 1; ; line++ {
		var op operation
		if err := decoder.Decode(&op); err == io.EOF {
			break
		} else if err != nil {
			return nil, fmt.Errorf("line %d: %w", line, err)
		}
		h[op.Key] = append(h[op.Key], op)
		completed = completed || op.Response != nil
	}
	if !completed {
		return nil, errors.New("the history has no completed operation")
	}
	return h, nil
}

func (h history) String() string {
	all, unknown := 0, 0
	for _, ops := range h {
		for _, op := range ops {
			all++
			if op.Response == nil {
				unknown++
			}
		}
	}
	return fmt.Sprintf("%d operations on %d keys, %d with an unknown outcome", all, len(h), unknown)
}

// plantStaleRead makes one get return a value that had certainly been overwritten before the get
// began. Every write has a unique value, so no order of the operations can explain the result.
func (h history) plantStaleRead() (operation, error) {
	for _, key := range h.keys() {
		for _, get := range h[key] {
			if get.Request.Type != "get" || get.Response == nil {
				continue
			}
			if newer := lastPutBefore(h[key], get); newer != nil {
				if older := lastPutBefore(h[key], *newer); older != nil {
					get.Response.Value = older.Request.Value
					return get, nil
				}
			}
		}
	}
	return operation{}, errors.New("no get follows two puts, so none can be made stale")
}

func (h history) keys() []string {
	return slices.Sorted(maps.Keys(h))
}

// lastPutBefore returns the last put that was acknowledged before next began, or nil.
func lastPutBefore(ops []operation, next operation) *operation {
	for _, op := range slices.Backward(ops) {
		if op.Request.Type == "put" && op.Response != nil && op.Response.Nanos < next.Request.Nanos {
			return &op
		}
	}
	return nil
}
