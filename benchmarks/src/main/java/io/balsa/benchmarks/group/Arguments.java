package io.balsa.benchmarks.group;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The `name=value` arguments of a comparison. Lists are separated by semicolons.
record Arguments(Map<String, String> values) {
    /// Before a contender's name: its own class path.
    private static final String PATH = "path.";

    /// Before a contender's name: its executable.
    static final String PROGRAM = "program.";

    static Arguments parse(String[] words, Map<String, String> defaults) {
        var values = new LinkedHashMap<>(defaults);
        for (var word : words) {
            var nameAndValue = word.split("=", 2);
            var name = nameAndValue[0];
            if (!name.startsWith(PATH) && !name.startsWith(PROGRAM) && !values.containsKey(name)) {
                throw new IllegalArgumentException(
                        "unknown option %s; choose from %s".formatted(word, defaults.keySet()));
            }
            values.put(name, nameAndValue[nameAndValue.length - 1]);
        }
        return new Arguments(values);
    }

    String text(String name) {
        return requireNonNull(values.get(name));
    }

    int number(String name) {
        return Integer.parseInt(text(name));
    }

    /// An argument that is given in seconds.
    long nanos(String name) {
        return (long) (Double.parseDouble(text(name)) * 1e9);
    }

    List<String> list(String name) {
        return text(name).isEmpty() ? List.of() : List.of(text(name).split(";", -1));
    }

    /// The contender's own class path, or else that of this process. In tests, `java.class.path` is
    /// a jar that only refers to it.
    String classPath(String contender) {
        var own =
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"));
        return values.getOrDefault(PATH + contender, own);
    }
}
