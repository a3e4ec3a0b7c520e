package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.tests.script.EarlierScript.Change;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("long")
@Tag("required")
class ReleasedScriptsTest {
  private static final Path DOCS = Path.of("..", "docs");

  @TestFactory
  List<DynamicTest> releasedScriptsDifferOnlyWhereListed() throws Exception {
    return ReleasedScripts.tests(KnownDifference.Port.PHENIX);
  }

  @Test
  void eachListedDifferenceIsOfAReleasedScript() throws Exception {
    List<KnownDifference> known = KnownDifference.all();
    for (String release : known.stream().map(KnownDifference::release).distinct().toList()) {
      assertTrue(ReleasedScripts.RELEASES.contains(release), release);
      Set<String> scripts = ReleasedScripts.read(release).keySet();
      known.stream()
          .filter(each -> each.release().equals(release))
          .forEach(each -> assertTrue(scripts.contains(each.script()), each.script()));
    }
  }

  @Test
  void theReleaseNotesNameEachChangedResult() throws IOException {
    List<KnownDifference> known = KnownDifference.all();
    StringBuilder notes = new StringBuilder(Files.readString(DOCS.resolve("release-notes.md")));
    try (Stream<Path> earlier = Files.list(DOCS.resolve("releases"))) {
      for (Path file : earlier.toList()) {
        notes.append(Files.readString(file));
      }
    }
    assertEquals(
        List.of(),
        known.stream()
            .filter(each -> each.change() != Change.ACCEPTED && !each.isAsReleased())
            .filter(each -> known.stream().noneMatch(each::follows))
            .filter(each -> each.reason().isEmpty() || notes.indexOf(each.reason()) < 0)
            .toList());
  }
}
