package main

import (
	"fmt"
	"os"
	"os/exec"
	"slices"
	"sync"
	"time"
)

const (
	grayRate   = 200
	grayPhase  = 12 * time.Second
	grayWindow = time.Second
)

// A diskFault freezes the file system of one member again and again.
type diskFault struct {
	name        string
	afterLeader int
	times       int
	seconds     float64
}

var diskFaults = []diskFault{
	{"no disk stalls", 0, 0, 0},
	{"a follower's disk stalls for 0.4 s", 1, 24, 0.4},
	{"the leader's disk stalls for 0.4 s", 0, 24, 0.4},
	{"the leader's disk hangs for 12 s", 0, 1, 12},
}

func shell(dir, script string) {
	command := exec.Command("sh", "-ec", script)
	command.Dir = dir
	if output, err := command.CombinedOutput(); err != nil {
		panic(script + ": " + string(output))
	}
}

// mountDisks gives each member a file system of its own, so it must run as root, in its own mount namespace.
func mountDisks(dir string) (unmount func()) {
	shell(dir, `for i in 0 1 2; do mkdir $i; truncate -s 16G $i.img; mkfs.ext4 -q $i.img; mount -o loop $i.img $i; done`)
	return func() { shell(dir, `umount -l 0 1 2`) }
}

func (fault diskFault) strike(c *cluster) {
	shell(c.dir, fmt.Sprintf(`trap 'fsfreeze -u %[1]d; exit' INT TERM
		for n in $(seq %[2]d); do fsfreeze -f %[1]d; sleep %[3]g; fsfreeze -u %[1]d; sleep 0.05; done`,
		(c.leader()+fault.afterLeader)%3, fault.times, fault.seconds))
}

func runGray(command string, secure mutualTLS) (figures []figure, timeline []float64) {
	dir := scratch()
	defer os.RemoveAll(dir)
	defer mountDisks(dir)()
	c := startIn(dir, command, 24000, 3, secure)
	defer c.killAll()
	mixed := putsAndGets()
	c.run(64, 20*time.Second, mixed)
	for _, fault := range diskFaults {
		var freezer sync.WaitGroup
		freezer.Go(func() { fault.strike(c) })
		r := c.paced(c.clients, grayRate, grayPhase, mixed)
		freezer.Wait()
		figures = append(figures, figure{fault.name + ": p99 ms", p99(r.millis)}, figure{fault.name + ": errors", r.errors})
		for inWindow := range slices.Chunk(r.millis, int(grayRate*grayWindow/time.Second)) {
			timeline = append(timeline, p99(inWindow))
		}
		time.Sleep(3 * time.Second)
	}
	return figures, timeline
}

func compareGray(a, b string) {
	dir := scratch()
	defer os.RemoveAll(dir)
	secure := newMutualTLS(dir)
	ofA, timelineOfA := runGray(a, secure)
	ofB, timelineOfB := runGray(b, secure)
	rows(ofA, ofB)
	var marks []mark
	for i, fault := range diskFaults {
		marks = append(marks, mark{(float64(i) + 0.5) / float64(len(diskFaults)), fault.name})
	}
	plot(fmt.Sprintf("One slow disk of three: p99 of the requests in each %v", grayWindow),
		grayPhase*time.Duration(len(diskFaults)), marks, timelineOfA, timelineOfB)
}
