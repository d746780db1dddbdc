// Runs all cases of h2spec, including the strict ones, against a server on this machine. Exits with 1
// if a case fails or is skipped, unless it is named.
//
//	h2spec [-tls] -port PORT [CASE...]
package main

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/summerwind/h2spec/config"
	"github.com/summerwind/h2spec/generic"
	"github.com/summerwind/h2spec/hpack"
	"github.com/summerwind/h2spec/http2"
	"github.com/summerwind/h2spec/spec"
)

func main() {
	target := config.Config{
		Host: "127.0.0.1", Path: "/version", Timeout: 5 * time.Second, MaxHeaderLen: 4000, Strict: true, Insecure: true,
	}
	flag.IntVar(&target.Port, "port", 2379, "the server's port")
	flag.BoolVar(&target.TLS, "tls", false, "connect with TLS")
	flag.Parse()

	var passed int
	var others []string
	for _, group := range []*spec.TestGroup{generic.Spec(), http2.Spec(), hpack.Spec()} {
		group.Test(&target)
		passed += group.PassedCount
		others = append(others, notPassed(group)...)
	}
	fmt.Printf("%d cases passed; failed or skipped: %v\n", passed, others)
	for _, id := range others {
		if !slices.Contains(flag.Args(), id) {
			os.Exit(1)
		}
	}
}

// The IDs of the cases that failed or were skipped, such as http2/3.5/2.
func notPassed(group *spec.TestGroup) (ids []string) {
	for i, test := range slices.Concat(group.Tests, group.StrictTests) {
		if test.Result.Failed || test.Result.Skipped {
			ids = append(ids, fmt.Sprintf("%s/%d", group.ID(), i+1))
		}
	}
	for _, child := range group.Groups {
		ids = append(ids, notPassed(child)...)
	}
	return ids
}
