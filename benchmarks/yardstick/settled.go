package main

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"time"
)

var (
	settle   = flag.Duration("settle", 200*time.Second, "warm-up of a before the load 'settled'")
	settleB  = flag.Duration("settle-b", 20*time.Second, "the same for b")
	byThread = flag.Bool("threads", false, "print the cost of an update of 'settled' by thread")
	floor    = flag.String("floor", "", "the program that measures the least that such an update can cost")
)

const (
	settledName  = "Kubernetes updates, settled"
	settledRound = 8 * time.Second
)

// settledCluster is a cluster under Kubernetes updates whose JIT compiler has nothing left to do.
type settledCluster struct {
	*cluster
	update operation
}

// newSettled alternates between a high rate, which compiles soon, and the moderate one, which takes other branches.
func newSettled(command string, port int, secure mutualTLS, warmUp time.Duration) settledCluster {
	c := startIn(scratch(), command, port, 3, secure)
	update, _ := kubernetes(c)
	for end := time.Now().Add(warmUp); time.Now().Before(end); {
		c.run(8, 12*time.Second, update)
		c.paced(c.clients, moderateRate, settledRound, update)
	}
	return settledCluster{c, update}
}

// round returns its figures, and what each kind of thread has spent on one update.
func (c settledCluster) round() ([]figure, map[string]threadCost) {
	before := c.threadCosts()
	result := c.paced(c.clients, moderateRate, settledRound, c.update)
	perUpdate, updates, wakeUps := c.threadCosts(), float64(len(result.millis)), 0.0
	for name, after := range perUpdate {
		perUpdate[name] = threadCost{(after.micros - before[name].micros) / updates, (after.wakeUps - before[name].wakeUps) / updates}
		wakeUps += perUpdate[name].wakeUps
	}
	return append(result.figures(settledName), figure{settledName + ": wake-ups", wakeUps}), perUpdate
}

// compareSettled sends the load of steady to two warm clusters, in turns.
func compareSettled(a, b string) {
	dir := scratch()
	defer os.RemoveAll(dir)
	secure := newMutualTLS(dir)
	both := [2]settledCluster{newSettled(a, 24000, secure, *settle), newSettled(b, 24100, secure, *settleB)}
	var all [2][][]figure
	var threads [2]map[string]threadCost
	for range *rounds {
		for i, c := range both {
			var figures []figure
			figures, threads[i] = c.round()
			all[i] = append(all[i], figures)
		}
	}
	rows(medians(all[0]), medians(all[1]))
	memory("when settled", [2]*cluster{both[0].cluster, both[1].cluster})
	for i, c := range both {
		c.stop()
		if *byThread {
			printThreads(c.command, threads[i])
		}
	}
	if *floor != "" {
		printFloor(dir)
	}
}

// medians takes the same figures of several rounds.
func medians(ofRounds [][]figure) []figure {
	result := slices.Clone(ofRounds[0])
	for i := range result {
		var values []float64
		for _, figures := range ofRounds {
			values = append(values, figures[i].value)
		}
		result[i].value = median(values)
	}
	return result
}

func printThreads(command string, perUpdate map[string]threadCost) {
	fmt.Println("An update in the last round, by the threads of", command)
	for _, name := range slices.Sorted(maps.Keys(perUpdate)) {
		if cost := perUpdate[name]; cost.micros >= 5 {
			fmt.Printf("  %-18s %7.0f µs %6.2f wake-ups\n", name, cost.micros, cost.wakeUps)
		}
	}
}

func printFloor(dir string) {
	command := exec.Command(*floor, dir, fmt.Sprint(moderateRate), "20")
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	must(command.Run())
}
