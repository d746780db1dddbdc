package io.balsa.server.api.metrics;

import io.balsa.base.Histogram;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.DoubleToLongFunction;
import java.util.stream.Stream;

/// Writes metrics in Prometheus' text format.
///
/// The Prometheus client cannot write those of etcd or of the seed systems: it requires that
/// counters, and only counters, have names that end in `_total`.
public record Exposition(StringBuilder text, Labels common) {
    /// From 1 ms to 8 s: the buckets of most of etcd's latencies.
    static final List<BigDecimal> USUAL_BUCKETS = doubling("0.001", 14);

    /// The buckets of latencies in milliseconds.
    static final List<BigDecimal> MILLIS_BUCKETS =
            buckets("0.5 1 2 5 10 25 50 100 250 500 1000 2500 5000 10000");

    /// The labels of a series, in the order of their names.
    ///
    /// @param items such as `state="Leader"`
    public record Labels(List<String> items) {
        static final Labels NONE = new Labels(List.of());

        static Labels of(String name, Object value) {
            return NONE.and(name, value);
        }

        /// @param value an enum constant is written in lower case. Has no quote, backslash or line
        ///   break
        Labels and(String name, Object value) {
            var text =
                    value instanceof Enum<?> constant
                            ? constant.name().toLowerCase(Locale.ROOT)
                            : value;
            return and(new Labels(List.of(name + "=\"" + text + '"')));
        }

        Labels and(Labels others) {
            return others.items.isEmpty()
                    ? this
                    : new Labels(
                            Stream.concat(items.stream(), others.items.stream()).sorted().toList());
        }

        /// A member's id as etcd shows it.
        static String hex(MemberId member) {
            return Long.toHexString(member.value());
        }

        static Labels to(MemberId peer) {
            return of("To", hex(peer));
        }

        static Labels from(MemberId peer) {
            return of("From", hex(peer));
        }
    }

    /// Observed values, which can be sorted into any buckets.
    ///
    /// @param countAtMost the number of values up to a bound
    record Distribution(long count, double sum, DoubleToLongFunction countAtMost) {
        static final Distribution EMPTY = new Distribution(0, 0, _ -> 0);

        /// A time that is less than a sixteenth below a bound may be counted as above it.
        static Distribution seconds(Histogram times) {
            return of(times, 1e9);
        }

        static Distribution millis(Histogram times) {
            return of(times, 1e6);
        }

        private static Distribution of(Histogram times, double unitNanos) {
            return new Distribution(
                    times.count(),
                    times.totalNanos() / unitNanos,
                    bound -> times.countAtMost(Math.round(bound * unitNanos)));
        }

        Distribution plus(Distribution other) {
            return new Distribution(
                    count + other.count,
                    sum + other.sum,
                    bound -> countAtMost.applyAsLong(bound) + other.countAtMost.applyAsLong(bound));
        }
    }

    /// The series of one name. Add them all before the next family. Like etcd, it writes nothing
    /// for a family without series.
    public final class Family {
        private final String name;
        private String header;

        private Family(String name, String type, String help) {
            this.name = name;
            this.header = "# HELP " + name + " " + help + "\n# TYPE " + name + " " + type + "\n";
        }

        void set(boolean value) {
            set(value ? 1 : 0);
        }

        public void set(Number value) {
            set(Labels.NONE, value);
        }

        void set(Labels labels, Number value) {
            line("", labels, null, value.doubleValue());
        }

        /// For a summary, which has no quantiles.
        void set(Labels labels, long count, double sum) {
            line("_sum", labels, null, sum);
            line("_count", labels, null, (double) count);
        }

        private void line(String suffix, Labels labels, @Nullable String bound, double value) {
            var braces = new StringJoiner(",", "{", "}").setEmptyValue("");
            labels.and(common).items.forEach(braces::add);
            if (bound != null) {
                braces.add("le=\"" + bound + '"');
            }
            text.append(header).append(name).append(suffix).append(braces).append(' ');
            header = "";
            (value == (long) value ? text.append((long) value) : text.append(value)).append('\n');
        }
    }

    /// A family of histograms.
    ///
    /// @param bounds of the buckets, in ascending order
    record Histograms(Family family, List<BigDecimal> bounds) {
        void set(Distribution values) {
            set(Labels.NONE, values);
        }

        void set(Labels labels, Distribution values) {
            for (var bound : bounds) {
                var count = values.countAtMost.applyAsLong(bound.doubleValue());
                family.line(
                        "_bucket",
                        labels,
                        bound.stripTrailingZeros().toPlainString(),
                        (double) count);
            }
            family.line("_bucket", labels, "+Inf", (double) values.count);
            family.set(labels, values.count, values.sum);
        }
    }

    /// @param bounds with spaces between them
    static List<BigDecimal> buckets(String bounds) {
        return Stream.of(bounds.split(" ", -1)).map(BigDecimal::new).toList();
    }

    static List<BigDecimal> doubling(String first, int count) {
        return Stream.iterate(new BigDecimal(first), bound -> bound.add(bound))
                .limit(count)
                .toList();
    }

    /// Writes to the same text, with one more label on every series.
    Exposition with(String label, Object value) {
        return new Exposition(text, common.and(label, value));
    }

    public Family gauge(String name, String help) {
        return new Family(name, "gauge", help);
    }

    Family counter(String name, String help) {
        return new Family(name, "counter", help);
    }

    Family summary(String name, String help) {
        return new Family(name, "summary", help);
    }

    Histograms histogram(String name, List<BigDecimal> bounds, String help) {
        return new Histograms(new Family(name, "histogram", help), bounds);
    }
}
