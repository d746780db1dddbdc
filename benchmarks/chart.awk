# Draws the README's chart: one bar per line of report.sh's `chart_rows`, on a log scale, to the right where Balsa is better.

BEGIN {
  FS = "|"
  title = "Balsa compared with etcd, three members each"
  width = 860; top = 84; row_height = 40; center = 600; half_width = 230
  # The axis extends to this ratio on both sides.
  limit = 4
}

{
  rows++
  wanted[ours[rows] = $1 SUBSEP "Balsa" ($2 ? ", " $2 : "")]
  wanted[theirs[rows] = $1 SUBSEP "etcd" ($2 ? ", " $2 : "")]
  better[rows] = $3; unit[rows] = $4; label[rows] = $5
}

function compare(row, balsa, etcd) {
  values[row] = "Balsa " number(balsa) unit[row] " · etcd " number(etcd) unit[row]
  advantage[row] = better[row] == "higher" ? balsa / etcd : etcd / balsa
  while (advantage[row] > limit || advantage[row] < 1 / limit) limit *= 2
}

function number(value) {
  if (value < 10) return sprintf("%.2f", value)
  return with_commas(int(value + 0.5))
}

function x_of(ratio) { return center + half_width * log(ratio) / log(limit) }

function text(x, y, class, content) {
  printf "<text x=\"%.0f\" y=\"%d\" class=\"%s\">%s</text>\n", x, y, class, content
}

function grid_line(x, class, name) {
  printf "<path d=\"M%.0f %dV%d\" class=\"%s\"/>\n", x, top - 6, bottom, class
  text(x, bottom + 18, "note middle", name)
}

function bar(row,   y, x, is_better, factor, class) {
  y = top + (row - 1) * row_height
  x = x_of(advantage[row])
  is_better = advantage[row] >= 1
  factor = is_better ? advantage[row] : 1 / advantage[row]
  class = is_better ? "better" : "worse"
  text(20, y + 14, "label", label[row])
  text(20, y + 30, "note", values[row])
  printf "<rect x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"22\" class=\"%s\"/>\n",
    is_better ? center : x, y + 6, is_better ? x - center : center - x, class
  # The ratio goes on the empty side of the axis, where it always fits.
  text(center + (is_better ? -8 : 8), y + 22, "bold " class (is_better ? " end" : ""),
    factor < 1.05 ? "about equal" : sprintf("%.1f× %s", factor, class))
}

END {
  if (failed) exit 1
  run = latest("yardstick", wanted)
  for (row = 1; row <= rows; row++) compare(row, result[run, ours[row]] + 0, result[run, theirs[row]] + 0)
  bottom = top + rows * row_height
  height = bottom + 62
  printf "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%d\" height=\"%d\" viewBox=\"0 0 %d %d\" role=\"img\">\n",
    width, height, width, height
  print "<title>" title "</title>"
  # It has its own background, so it stays legible if the page's theme differs from the browser's.
  print "<style>"
  print "text { font: 14px system-ui, 'Segoe UI', Helvetica, Arial, sans-serif; fill: #1f2328 }"
  print ".title { font-size: 17px } .title, .bold { font-weight: 600 } .note { font-size: 12px; fill: #59636e }"
  print ".middle { text-anchor: middle } .end { text-anchor: end }"
  print ".page { fill: #fff; stroke: #d1d9e0 } .grid { stroke: #e6eaef } .axis { stroke: #59636e }"
  print ".better { fill: #0969da } .worse { fill: #bc4c00 }"
  print "@media (prefers-color-scheme: dark) {"
  print "text { fill: #f0f6fc } .note { fill: #9198a1 } .better { fill: #4493f8 } .worse { fill: #f0883e }"
  print ".page { fill: #0d1117; stroke: #3d444d } .grid { stroke: #262c36 } .axis { stroke: #9198a1 }"
  print "}"
  print "</style>"
  printf "<rect x=\"0.5\" y=\"0.5\" width=\"%d\" height=\"%d\" rx=\"6\" class=\"page\"/>\n", width - 1, height - 1
  text(20, 32, "title", title)
  text(center - 8, top - 18, "bold worse end", "← Balsa is worse")
  text(center + 8, top - 18, "bold better", "Balsa is better →")
  for (ratio = 2; ratio <= limit; ratio *= 2) {
    grid_line(x_of(ratio), "grid", ratio "×")
    grid_line(x_of(1 / ratio), "grid", ratio "×")
  }
  for (row = 1; row <= rows; row++) bar(row)
  grid_line(center, "axis", "1×")
  text(20, bottom + 18, "note", "Ratios on a log scale")
  text(20, height - 16, "note", "Default settings, etcd's Go client. CPU time is that of all three members. Recorded " source[run] ".")
  print "</svg>"
}
