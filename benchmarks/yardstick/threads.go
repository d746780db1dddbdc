package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"unicode"
)

// threadCost is CPU time, and how often a thread has gone to sleep.
type threadCost struct{ micros, wakeUps float64 }

// threadCosts adds up the living threads of all members. Threads whose names differ only in digits count as one.
func (c *cluster) threadCosts() map[string]threadCost {
	costs := map[string]threadCost{}
	for _, member := range c.members {
		tasks, err := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", member.Process.Pid))
		must(err)
		for _, task := range tasks {
			if name, cost, err := readThread(task); err == nil { // Otherwise it has just ended.
				costs[name] = threadCost{costs[name].micros + cost.micros, costs[name].wakeUps + cost.wakeUps}
			}
		}
	}
	return costs
}

// readThread reads a directory that proc_pid_task(5) describes.
func readThread(task string) (name string, cost threadCost, err error) {
	status, err := os.ReadFile(task + "/status")
	if err != nil {
		return "", cost, err
	}
	times, err := os.ReadFile(task + "/schedstat")
	if err != nil {
		return "", cost, err
	}
	fields := map[string]string{}
	for line := range strings.Lines(string(status)) {
		key, value, _ := strings.Cut(line, ":")
		fields[key] = strings.TrimSpace(value)
	}
	var nanos float64
	_, err = fmt.Sscan(fields["voluntary_ctxt_switches"]+" "+string(times), &cost.wakeUps, &nanos)
	cost.micros = nanos / 1e3
	return strings.Join(strings.FieldsFunc(fields["Name"], unicode.IsDigit), ""), cost, err
}
