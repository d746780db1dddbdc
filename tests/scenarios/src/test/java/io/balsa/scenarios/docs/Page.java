package io.balsa.scenarios.docs;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A Markdown page, read as a sequence of shell commands with their expected output.
///
/// @param name the path from the root of the repository
record Page(String name) {
    private static final Path ROOT = Path.of("../..");

    /// A setup comment, or a fenced block with an optional marker. The groups are: setup commands,
    /// marker, indentation, language, content.
    private static final Pattern ELEMENT =
            Pattern.compile(
                    "(?ms)^ *<!-- setup: (.*?) -->$"
                            + "|^(?: *<!-- ([^\n]*) -->\n)?( *)```(\\w+)\n(.*?)^ *```$");

    /// @param command one or more lines for the shell
    /// @param output lines that must be printed afterwards, in any order
    record Step(String command, List<String> output) {}

    /// @param marker the comment above the block, or an empty string
    record Block(String marker, String language, String content) {}

    /// The README and all pages under `docs`, except translations: `DocumentsTest` checks that they
    /// have the same code blocks as their originals.
    static List<Page> all() throws IOException {
        try (var files = Files.walk(ROOT.resolve("docs"))) {
            var names = files.map(file -> ROOT.relativize(file).toString()).sorted();
            return Stream.concat(Stream.of("README.md"), names)
                    .filter(name -> name.endsWith(".md") && !name.endsWith(".zh.md"))
                    .map(Page::new)
                    .toList();
        }
    }

    /// The code blocks in order. A setup comment counts as an `sh` block.
    List<Block> blocks() {
        try {
            var text = Files.readString(ROOT.resolve(name));
            return ELEMENT.matcher(text).results().map(Page::block).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Step> steps() {
        return blocks().stream().flatMap(block -> steps(block).stream()).toList();
    }

    private static Block block(MatchResult element) {
        if (element.group(1) != null) {
            return new Block("", "sh", element.group(1));
        }
        var marker = element.group(2) == null ? "" : element.group(2);
        var content = element.group(5).indent(-element.group(3).length());
        return new Block(marker, element.group(4), content);
    }

    private static List<Step> steps(Block block) {
        if (block.marker.startsWith("file: ")) {
            return List.of(save(block.marker.substring("file: ".length()), block.content));
        }
        if (block.marker.equals("background")) {
            return commands(block).stream()
                    .map(step -> new Step(step.command + " &", step.output))
                    .toList();
        }
        if (!block.marker.isEmpty()) {
            return List.of();
        }
        return switch (block.language) {
            case "sh" -> List.of(new Step(block.content, List.of()));
            case "console" -> commands(block);
            case "toml" ->
                    List.of(
                            save("snippet.toml", block.content),
                            new Step("balsa config check snippet.toml", List.of()));
            default -> List.of();
        };
    }

    private static Step save(String file, String content) {
        return new Step("cat > %s <<'END'%n%sEND".formatted(file, content), List.of());
    }

    /// One step for each command. In a `console` block, lines without a prompt are output.
    private static List<Step> commands(Block block) {
        var prompt = block.language.equals("console") ? "$ " : "";
        var steps = new ArrayList<Step>();
        for (var line : block.content.replace("\\\n", " ").lines().toList()) {
            if (line.startsWith(prompt)) {
                steps.add(new Step(line.substring(prompt.length()), new ArrayList<>()));
            } else {
                steps.getLast().output.add(line);
            }
        }
        return steps;
    }

    /// In a line of output, `…` matches any text, and spaces match any white space.
    static Pattern pattern(String line) {
        return Pattern.compile(
                Stream.of(line.split("…", -1))
                        .map(part ->
                                Stream.of(part.split("\\s+", -1))
                                        .map(Pattern::quote)
                                        .collect(joining("\\s+")))
                        .collect(joining(".*", "", "\\s*")));
    }

    @Override
    public String toString() {
        return name;
    }
}
