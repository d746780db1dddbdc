package main

import (
	"fmt"
	"math"
	"time"

	"github.com/anishathalye/porcupine"
)

// register is the sequential specification of one key.
var register = porcupine.Model{
	Init: func() any { return value{} },
	Step: func(state, input, output any) (bool, any) {
		after, expected := apply(state.(value), input.(request))
		actual := output.(*response)
		return actual == nil || actual.Value == expected.Value && actual.Changed == expected.Changed, after
	},
	DescribeOperation: func(input, output any) string {
		return describe(input.(request), output.(*response))
	},
}

// apply returns the content of the key after the request, and the correct response.
func apply(before value, r request) (value, response) {
	switch r.Type {
	case "get":
		return before, response{Value: before}
	case "put":
		return r.Value, response{Changed: true}
	case "delete":
		return value{}, response{Changed: before.exists}
	case "cas":
		if before != r.Expected {
			return before, response{}
		}
		return r.Value, response{Changed: true}
	}
	panic("unknown type of request: " + r.Type)
}

// check decides whether the operations on one key are linearizable.
//
// A write with an unknown outcome never returns, and the model accepts any response to it. So it
// can take effect at any time after its request, including after all other operations, which is the
// same as never. A get with an unknown outcome constrains nothing, and is left out.
func check(ops []operation, timeout time.Duration) (porcupine.CheckResult, porcupine.LinearizationInfo) {
	var calls []porcupine.Operation
	lanes := map[int]int{} // The visualization needs consecutive client ids.
	for _, op := range ops {
		returned := int64(math.MaxInt64)
		if op.Response != nil {
			returned = op.Response.Nanos
		} else if op.Request.Type == "get" {
			continue
		}
		if _, ok := lanes[op.Client]; !ok {
			lanes[op.Client] = len(lanes)
		}
		calls = append(calls, porcupine.Operation{
			ClientId: lanes[op.Client],
			Input:    op.Request,
			Call:     op.Request.Nanos,
			Output:   op.Response,
			Return:   returned,
		})
	}
	return porcupine.CheckOperationsVerbose(register, calls, timeout)
}

func describe(r request, result *response) string {
	call := r.Type + "()"
	switch r.Type {
	case "put":
		call = fmt.Sprintf("put(%v)", r.Value)
	case "cas":
		call = fmt.Sprintf("cas(%v, %v)", r.Expected, r.Value)
	}
	switch {
	case result == nil:
		return call + " -> unknown"
	case r.Type == "get":
		return fmt.Sprintf("%s -> %v", call, result.Value)
	}
	return fmt.Sprintf("%s -> %v", call, result.Changed)
}
