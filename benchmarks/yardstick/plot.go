package main

import (
	"flag"
	"fmt"
	"math"
	"os"
	"time"
)

var plotFile = flag.String("plot", "", "SVG file for the latency over time, of the replay or of the slow disks")

// A mark is a label at a part of the time axis.
type mark struct {
	part  float64
	label string
}

// plot draws the p99 latencies of both servers over time as SVG, on a logarithmic scale.
func plot(title string, length time.Duration, marks []mark, balsa, etcd []float64) {
	if *plotFile == "" {
		return
	}
	const left, width, bottom, decade = 60.0, 640.0, 290.0, 50.0
	y := func(millis float64) float64 { return bottom - decade*math.Log10(min(max(millis, 1), 1e5)) }
	svg := []byte(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 760 340" font-family="sans-serif" font-size="13" fill="#444">
<rect width="760" height="340" fill="#fff"/>
`)
	text := func(x, y float64, attributes, words string) {
		svg = fmt.Appendf(svg, "<text x=\"%.0f\" y=\"%.0f\" %s>%s</text>\n", x, y, attributes, words)
	}
	text(left, 22, `font-weight="bold"`, title)
	for power, label := range []string{"1 ms", "10 ms", "100 ms", "1 s", "10 s", "100 s"} {
		at := y(math.Pow10(power))
		svg = fmt.Appendf(svg, "<path d=\"M%.0f %.0fh%.0f\" stroke=\"#ddd\"/>\n", left, at, width)
		text(left-6, at+4, `text-anchor="end"`, label)
	}
	for quarter := range 5 {
		text(left+width*float64(quarter)/4, bottom+18, `text-anchor="middle"`, (length * time.Duration(quarter) / 4).String())
	}
	for _, each := range marks {
		text(left+width*each.part, bottom+38, `text-anchor="middle" font-size="10"`, each.label)
	}
	line := func(name, color string, timeline []float64) {
		svg = fmt.Appendf(svg, `<polyline fill="none" stroke="%s" stroke-width="2" points="`, color)
		for i, millis := range timeline {
			svg = fmt.Appendf(svg, "%.0f,%.0f ", left+width*(float64(i)+0.5)/float64(len(timeline)), y(millis))
		}
		svg = append(svg, "\"/>\n"...)
		text(left+width+6, y(timeline[len(timeline)-1])+4, `fill="`+color+`"`, name)
	}
	line("etcd", "#888", etcd)
	line("Balsa", "#c2571a", balsa)
	must(os.WriteFile(*plotFile, append(svg, "</svg>\n"...), 0o644))
}
