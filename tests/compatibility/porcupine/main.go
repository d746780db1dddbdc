// Checks with porcupine that a history of ChaosIT is linearizable. It shares no code with Balsa's
// own checker, not even the model of a key.
package main

import (
	"flag"
	"fmt"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

// Exit codes.
const (
	linearizable    = 0
	notLinearizable = 1
	failed          = 2 // as for a panic or a wrong flag
	undecided       = 3
)

func main() {
	path := flag.String("history", "", "the file to check")
	html := flag.String("html", "porcupine.html", "where to write the visualization of a failure")
	timeout := flag.Duration("timeout", time.Minute, "the timeout for each key")
	stale := flag.Bool("stale-read", false, "make one read stale before the check")
	flag.Parse()

	file, err := os.Open(*path)
	exitOn(err)
	h, err := readHistory(file)
	exitOn(err)
	if *stale {
		get, err := h.plantStaleRead()
		exitOn(err)
		fmt.Printf("made stale on %s: %s\n", get.Key, describe(get.Request, get.Response))
	}
	os.Exit(judge(h, *timeout, *html))
}

// judge checks each key separately, which suffices because linearizability is compositional. It
// stops at the first key that does not pass, and returns the exit code.
func judge(h history, timeout time.Duration, html string) int {
	for _, key := range h.keys() {
		result, info := check(h[key], timeout)
		if result == porcupine.Ok {
			continue
		}
		exitOn(porcupine.VisualizePath(register, info, html))
		if result == porcupine.Illegal {
			fmt.Printf("not linearizable: %s; see %s\n", key, html)
			return notLinearizable
		}
		fmt.Printf("undecided after %v: %s; see %s\n", timeout, key, html)
		return undecided
	}
	fmt.Println("linearizable:", h)
	return linearizable
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(failed)
	}
}
