package io.phenixdb.sqltests.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.tests.script.EarlierScript;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Runs the SQL scripts of the releases, as git has them, and compares their differences with the
 * {@link KnownDifference known ones}. Stateless.
 */
final class ReleasedScripts {
  static final List<String> RELEASES = List.of("7e9813f1", "fa9bea57");

  /** The first release whose scripts say what the PostgreSQL dialect gives. */
  private static final String FIRST_WITH_VARIANTS = "fa9bea57";

  private static final String FOLDER = "sql-tests/src/test/resources/scripts";

  private ReleasedScripts() {}

  /** A test for each script of each release. A script that today's repeats does not run again. */
  static List<DynamicTest> tests(KnownDifference.Port port) throws Exception {
    List<KnownDifference> known = KnownDifference.all();
    Map<String, String> variants = read(FIRST_WITH_VARIANTS);
    List<DynamicTest> tests = new ArrayList<>();
    for (String release : RELEASES) {
      read(release)
          .forEach((name, text) -> {
            EarlierScript written =
                EarlierScript.parse(name, text, port == KnownDifference.Port.POSTGRES);
            EarlierScript script =
                RELEASES.indexOf(release) < RELEASES.indexOf(FIRST_WITH_VARIANTS)
                    ? written.withVariantsOf(variants.getOrDefault(name, ""))
                    : written;
            List<KnownDifference> listed =
                known.stream().filter(each -> each.isOf(release, name, port)).toList();
            tests.add(DynamicTest.dynamicTest(release + " " + name, () -> check(script, listed)));
          });
    }
    return tests;
  }

  private static void check(EarlierScript script, List<KnownDifference> listed) throws Exception {
    List<EarlierScript.Difference> found =
        script.isPartOfCurrentScript() ? List.of() : script.run();
    List<String> expected = listed.stream().map(each -> each.line() + " " + each.change()).toList();
    assertEquals(
        expected,
        found.stream().map(each -> each.line() + " " + each.change()).toList(),
        () ->
            "the differences are not those in %s%n%s%n"
                .formatted(
                    KnownDifference.FILE,
                    String.join(
                        "\n",
                        found.stream()
                            .filter(each -> !expected.contains(each.line() + " " + each.change()))
                            .map(EarlierScript.Difference::details)
                            .toList())));
  }

  /** The scripts of a release by their names. Skips the test if git does not have them. */
  static SortedMap<String, String> read(String release) throws IOException, InterruptedException {
    String missing = "git or the history with release " + release + " is missing";
    Process git;
    try {
      git =
          new ProcessBuilder(
                  "git", "-C", "..", "archive", "--format=zip", "-0", release + ":" + FOLDER)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
    } catch (IOException e) {
      return abort(missing);
    }
    SortedMap<String, String> scripts = new TreeMap<>();
    byte[] archive = git.getInputStream().readAllBytes();
    assumeTrue(git.waitFor() == 0, missing);
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.getName().endsWith(".sqltest")) {
          scripts.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
        }
      }
    }
    assertFalse(scripts.isEmpty(), release);
    return scripts;
  }
}
