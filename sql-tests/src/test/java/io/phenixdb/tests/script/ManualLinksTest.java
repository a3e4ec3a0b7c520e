package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links within the manual lead somewhere, and every page can be found. */
class ManualLinksTest {
  /** The target of a link that names no other site. */
  private static final Pattern LINK =
      Pattern.compile("\\]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)]*))?\\)");

  private record Link(Path file, String anchor) {}

  private static List<Link> links(Path page, String text) {
    List<Link> links = new ArrayList<>();
    Matcher link = LINK.matcher(text.replaceAll("`[^`\\n]*`", "code"));
    while (link.find()) {
      Path file = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)).normalize();
      links.add(new Link(file, Objects.requireNonNullElse(link.group(2), "")));
    }
    return links;
  }

  private static List<Link> links(Path page) throws IOException {
    return links(page, String.join("\n", Manual.prose(page)));
  }

  /** The anchors that GitHub gives the headings of a page. */
  private static List<String> anchors(Path page) throws IOException {
    return Manual.prose(page).stream()
        .filter(line -> line.startsWith("#"))
        .map(line ->
            line.replaceFirst("#+ ", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-'))
        .toList();
  }

  @Test
  void everyLinkLeadsToAFileAndAHeading() throws IOException {
    List<Path> pages = new ArrayList<>(Manual.pages());
    pages.add(Path.of("..", "README.md"));
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      for (Link link : links(page)) {
        if (!Files.exists(link.file())
            || !(link.anchor().isEmpty() || anchors(link.file()).contains(link.anchor()))) {
          broken.add(page + ": " + link.file() + "#" + link.anchor());
        }
      }
    }
    assertEquals("", String.join("\n", broken));
  }

  @Test
  void everyPageIsInAnIndex() throws IOException {
    List<Path> pages = new ArrayList<>(Manual.pages());
    pages.remove(Manual.ROOT.resolve("README.md"));
    for (Path index : Manual.pages()) {
      if (index.endsWith("README.md")) {
        links(index).forEach(link -> pages.remove(link.file()));
      }
    }
    assertEquals(List.of(), pages);
  }

  @Test
  void decisionsHaveUniqueNumbers() throws IOException {
    List<String> numbers =
        Manual.pages().stream()
            .filter(page -> page.getParent().endsWith("decisions") && !page.endsWith("README.md"))
            .map(page -> page.getFileName().toString().substring(0, 4))
            .toList();
    assertEquals(numbers.stream().distinct().toList(), numbers);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Raft",
        "failover",
        "write-ahead log",
        "MVCC",
        "point-in-time recovery",
        "change data capture",
        "time travel"
      })
  void theGlossaryLeadsToThePageOfATerm(String term) throws IOException {
    Path glossary = Manual.ROOT.resolve("reference/glossary.md");
    String wanted = term.toLowerCase(Locale.ROOT);
    String entry =
        Manual.prose(glossary).stream()
            .filter(line -> line.toLowerCase(Locale.ROOT).startsWith("| " + wanted))
            .findFirst()
            .orElseThrow();
    Path page = links(glossary, entry).getFirst().file();
    assertTrue(
        Files.readString(page).toLowerCase(Locale.ROOT).contains(wanted),
        page + " does not say " + term);
  }
}
