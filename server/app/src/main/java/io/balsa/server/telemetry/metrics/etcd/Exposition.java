package io.balsa.server.telemetry.metrics.etcd;

/// Writes metrics in Prometheus' text format.
///
/// The Prometheus client cannot write etcd's: it requires that counters, and only counters, have
/// names that end in `_total`.
final class Exposition {
    private final StringBuilder text = new StringBuilder();

    /// The labels of a series, as they are written between its braces.
    record Labels(String text) {
        static final Labels NONE = new Labels("");

        static Labels of(String name, Object value) {
            return NONE.and(name, value);
        }

        /// @param value contains no quote, backslash or line break
        Labels and(String name, Object value) {
            return new Labels(text + (text.isEmpty() ? "" : ",") + name + "=\"" + value + '"');
        }
    }

    /// The series of one name. Add them all before the next family. Like etcd, it writes nothing
    /// for a family without series.
    final class Family {
        private final String name;
        private String header;

        private Family(String name, String type, String help) {
            this.name = name;
            this.header = "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
        }

        void set(double value) {
            line("", Labels.NONE, value);
        }

        void set(boolean value) {
            set(value ? 1 : 0);
        }

        void set(long value) {
            set(Labels.NONE, value);
        }

        void set(Labels labels, long value) {
            line("", labels, (double) value);
        }

        private void line(String suffix, Labels labels, double value) {
            text.append(header).append(name).append(suffix);
            header = "";
            if (!labels.text.isEmpty()) {
                text.append('{').append(labels.text).append('}');
            }
            text.append(' ');
            var isWhole = value == Math.rint(value);
            (isWhole ? text.append((long) value) : text.append(value)).append('\n');
        }
    }

    /// A family of histograms.
    static final class Histograms {
        private final Family family;
        private final Buckets buckets;

        private Histograms(Family family, Buckets buckets) {
            this.family = family;
            this.buckets = buckets;
        }

        void set(Distribution values) {
            set(Labels.NONE, values);
        }

        void set(Labels labels, Distribution values) {
            for (var bound : buckets.bounds()) {
                var count = values.countAtMost().applyAsLong(bound.doubleValue());
                var le = bound.stripTrailingZeros().toPlainString();
                family.line("_bucket", labels.and("le", le), (double) count);
            }
            family.line("_bucket", labels.and("le", "+Inf"), (double) values.count());
            family.line("_sum", labels, values.sum());
            family.line("_count", labels, (double) values.count());
        }
    }

    /// A family of summaries.
    static final class Summaries {
        private final Family family;

        private Summaries(Family family) {
            this.family = family;
        }

        void set(Labels labels, long count, double sum) {
            family.line("_sum", labels, sum);
            family.line("_count", labels, (double) count);
        }
    }

    Family gauge(String name, String help) {
        return new Family(name, "gauge", help);
    }

    Family counter(String name, String help) {
        return new Family(name, "counter", help);
    }

    /// A summary without quantiles.
    Summaries summary(String name, String help) {
        return new Summaries(new Family(name, "summary", help));
    }

    Histograms histogram(String name, Buckets buckets, String help) {
        return new Histograms(new Family(name, "histogram", help), buckets);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
