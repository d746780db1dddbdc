package io.balsa.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Checks that links in documents work, and that the map lists every package.
class DocumentsTest {
    private static final String PACKAGES = "docs/internals/packages.md";
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern EXTERNAL = Pattern.compile("[a-z]+:.*");
    private static final Pattern NAMED_TEST =
            Pattern.compile("`(\\w+(?:Test|[a-z]IT|Contract))?(?:#(\\w+))?`");
    private static final Pattern OUTLINE =
            Pattern.compile("(?ms)^(```.*?^```|<!--.*?-->|#+ |- |\\| )");
    private static final Pattern PAGE = Pattern.compile("\\b\\w[\\w/.-]{0,99}\\.md\\b");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    @Test
    void noLinkIsDead() {
        var dead = new ArrayList<String>();
        for (var document : SourceTree.withExtension("md")) {
            LINK.matcher(SourceTree.read(document))
                    .results()
                    .map(match -> match.group(1))
                    .filter(link -> !EXTERNAL.matcher(link).matches() && isDead(document, link))
                    .forEach(link -> dead.add(SourceTree.name(document) + ": " + link));
        }

        assertThat(dead).isEmpty();
    }

    @Test
    void theMapShowsEveryModule() {
        var map = SourceTree.read(SourceTree.ROOT.resolve(PACKAGES));

        assertThat(SourceTree.modules())
                .filteredOn(module -> !map.contains("`" + module + "`"))
                .isEmpty();
    }

    /// If this fails, add a row below the module's row in the map.
    @Test
    void theMapShowsThePackagesOfEachModule() {
        var map = SourceTree.read(SourceTree.ROOT.resolve(PACKAGES));
        var packages =
                SourceTree.withExtension("java").stream()
                        .map(SourceTree::name)
                        .filter(file -> file.endsWith("/package-info.java"))
                        .map(file -> file.substring(0, file.lastIndexOf('/')))
                        .filter(directory -> directory.contains("/src/main/java/"))
                        .toList();
        var missing = new ArrayList<String>();
        for (var outer : packages) {
            var rows = rowsOf(outer.substring(0, outer.indexOf("/src/")), map);
            packages.stream()
                    .filter(inner -> inner.startsWith(outer + "/"))
                    .filter(inner -> !inner.substring(outer.length() + 1).contains("/"))
                    .filter(inner -> !rows.matches(named(inner.substring(outer.length() + 1))))
                    .forEach(missing::add);
        }

        assertThat(missing).isEmpty();
    }

    /// A module's row in the map, and the rows of its packages below it.
    private static String rowsOf(String module, String map) {
        var start = map.indexOf("**`" + module + "`**");
        var end = map.indexOf("\n| **", start);
        return start < 0 ? "" : map.substring(start, end < 0 ? map.length() : end);
    }

    private static String named(String name) {
        return "(?s).*`([a-z0-9]+\\.)*" + name + "`.*";
    }

    @Test
    void everyDocumentIsInTheIndexOfItsDirectory() {
        var documents = SourceTree.ROOT.resolve("docs");

        assertThat(SourceTree.withExtension("md"))
                .filteredOn(file -> file.startsWith(documents) && !file.endsWith("README.md"))
                .filteredOn(file ->
                        !SourceTree.read(file.resolveSibling("README.md"))
                                .contains("](" + file.getFileName() + ")"))
                .isEmpty();
    }

    @Test
    void theSiteListsEveryPageAndNoOther() {
        var navigation = SourceTree.read(SourceTree.ROOT.resolve("docs/mkdocs.yml"));
        var listed = PAGE.matcher(navigation).results().map(MatchResult::group).toList();
        var pages = SourceTree.withExtension("md").stream().map(SourceTree::name).toList();

        assertThat(listed)
                .doesNotHaveDuplicates()
                .isSubsetOf(pages)
                .containsAll(pages.stream().filter(page -> page.startsWith("docs/")).toList());
    }

    @Test
    void everyPageThatAFileNamesExists() {
        assertThat(
                        SourceTree.texts().stream()
                                .flatMap(file -> PAGE.matcher(SourceTree.read(file)).results())
                                .map(MatchResult::group)
                                .filter(page -> page.startsWith("docs/")))
                .filteredOn(page -> !Files.exists(SourceTree.ROOT.resolve(page)))
                .isEmpty();
    }

    /// Compares structure and commands only. A reviewer must check the translation.
    @Test
    void theGuideShowsTheSameCommandsInBothLanguages() {
        var guides = SourceTree.ROOT.resolve("docs/use");

        assertThat(outline(guides.resolve("usage-guide.zh.md")))
                .isEqualTo(outline(guides.resolve("usage-guide.md")));
    }

    /// The commands of a document, and where its headings, lists and tables are.
    private static List<String> outline(Path document) {
        return OUTLINE.matcher(SourceTree.read(document))
                .results()
                .map(MatchResult::group)
                .toList();
    }

    @Test
    void everyTestThatADocumentNamesExists() {
        var missing = new ArrayList<String>();
        for (var document : SourceTree.withExtension("md")) {
            String test = null;
            for (var name : NAMED_TEST.matcher(SourceTree.read(document)).results().toList()) {
                test = name.group(1) == null ? test : name.group(1);
                if (test != null && !exists(test, name.group(2))) {
                    missing.add(SourceTree.name(document) + ": " + name.group());
                }
            }
        }

        assertThat(missing).isEmpty();
    }

    private static boolean exists(String test, @Nullable String method) {
        return SourceTree.withExtension("java").stream()
                .filter(file -> file.endsWith(test + ".java"))
                .map(SourceTree::read)
                .anyMatch(source -> method == null || source.contains(" " + method + "("));
    }

    private static boolean isDead(Path document, String link) {
        var parts = link.split("#", 2);
        var target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
        if (!Files.exists(target)) {
            return true;
        }
        return parts.length == 2
                && HEADING.matcher(SourceTree.read(target))
                        .results()
                        .noneMatch(heading -> anchor(heading.group(1)).equals(parts[1]));
    }

    /// The anchor of a heading, as GitHub generates it.
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }
}
