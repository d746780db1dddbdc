package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Checks that methods and parameter lists stay small. Those over the limit are listed in
/// `ratchet.txt` with their size. They may not grow, and leave the list when they are small again.
///
/// `-Dratchet.rewrite` records the current sizes. Review the diff like code.
class SizesTest {
    private static final Path RATCHET =
            SourceTree.ROOT.resolve(
                    "tests/architecture/src/test/resources/io/balsa/architecture/ratchet.txt");

    /// @param soft sizes above this must be in `ratchet.txt`
    /// @param hard sizes above this are never allowed
    private record Limit(String kind, long soft, long hard) {}

    private static final Limit METHOD = new Limit("method", 40, 70);
    private static final Limit PARAMETERS = new Limit("parameters", 5, 8);
    private static final int LINE_MAX = 100;

    private final SortedMap<String, Long> overSoft = new TreeMap<>();
    private final List<String> violations = new ArrayList<>();

    @Test
    void nothingGrows() throws IOException {
        measure();
        if (System.getProperty("ratchet.rewrite") != null) {
            rewrite();
        }
        var listed = listed();
        overSoft.forEach((key, size) -> {
            if (size > listed.getOrDefault(key, 0L)) {
                violations.add("%s has grown to %d: split it".formatted(key, size));
            }
        });
        listed.forEach((key, size) -> {
            if (overSoft.getOrDefault(key, 0L) < size) {
                violations.add("%s is smaller now: -Dratchet.rewrite".formatted(key));
            }
        });

        assertThat(violations).isEmpty();
    }

    @Test
    void noLineIsTooLong() {
        var tooLong = new ArrayList<String>();
        for (var file : SourceTree.withExtension("java")) {
            var lines = SourceTree.read(file).lines().toList();
            for (var i = 0; i < lines.size(); i++) {
                if (lines.get(i).length() > LINE_MAX) {
                    tooLong.add(SourceTree.name(file) + ":" + (i + 1));
                }
            }
        }

        assertThat(tooLong).isEmpty();
    }

    private void measure() {
        for (var method : Syntax.methods()) {
            var key = method.toString();
            checkLimit(METHOD, key, method.lines());
            if (!method.isOfRecord() && !method.isOverride()) {
                checkLimit(PARAMETERS, key, method.tree().getParameters().size());
            }
        }
    }

    private void checkLimit(Limit limit, String key, long size) {
        if (size > limit.hard()) {
            violations.add(
                    "%s %s is %d, over the hard limit %d"
                            .formatted(limit.kind(), key, size, limit.hard()));
        } else if (size > limit.soft()) {
            overSoft.merge(limit.kind() + " " + key, size, Math::max);
        }
    }

    private static SortedMap<String, Long> listed() throws IOException {
        var listed = new TreeMap<String, Long>();
        for (var line : Files.readAllLines(RATCHET)) {
            var end = line.lastIndexOf(' ');
            listed.put(line.substring(0, end), Long.valueOf(line.substring(end + 1)));
        }
        return listed;
    }

    private void rewrite() throws IOException {
        Files.write(
                RATCHET,
                overSoft.entrySet().stream().map(e -> e.getKey() + " " + e.getValue()).toList());
    }
}
