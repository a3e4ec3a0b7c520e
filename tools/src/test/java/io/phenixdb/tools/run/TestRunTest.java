package io.phenixdb.tools.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.tools.compile.IncrementalBuild;
import io.phenixdb.tools.project.Module;
import io.phenixdb.tools.project.Project;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs small test classes in real JVMs. A runner that missed a failure would hide all others. */
@Tag("long")
@Tag("required")
class TestRunTest {
  private static final RunOptions PLAIN = new RunOptions(1, List.of(), false, false, false);

  @TempDir private Path root;
  private boolean allTestsLong;
  private String output = "";

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text);
  }

  private void test(String name, String body) throws IOException {
    write(
        "m/test/io/phenixdb/p/" + name + ".java",
        "package io.phenixdb.p; import org.junit.jupiter.api.*; class " + name + " {" + body + "}");
  }

  private boolean run(Set<Suite> suites, RunOptions options) throws Exception {
    Module module = Modules.in(root, "m", allTestsLong);
    Project project = new Project(root, List.of(module));
    new IncrementalBuild(project.sourceSets(), _ -> {}).compile(List.of(module.test()));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
    boolean passed =
        new TestRun(project, new TestTimes(root.resolve("times.tsv")), options, out)
            .run(Task.of(module, suites));
    output = bytes.toString(StandardCharsets.UTF_8);
    return passed;
  }

  private String summary() {
    return output.lines().toList().getLast();
  }

  @Test
  void everyKindOfFailureFailsTheRunAndLaterClassesStillRun() throws Exception {
    test("ATest", "@Test void wrong() { Assertions.fail(\"a\\tb\\nc\"); } @Test void right() {}");
    test("BTest", "@BeforeAll static void setUp() { throw new Error(); } @Test void never() {}");
    test("CTest", "@Test void exits() { System.exit(0); }");
    test(
        "DTest",
        "@Nested class Inner { @Test void right() { System.out.print(\"no line end\"); } }");
    test("ETest", "@TestFactory java.util.List<DynamicTest> made() { throw new Error(); }");
    assertFalse(run(EnumSet.of(Suite.QUICK), PLAIN));
    assertEquals("2 passed, 4 failed, 0 skipped", summary());
    assertTrue(
        output.contains("FAILED ATest#wrong\norg.opentest4j.AssertionFailedError: a\tb\nc"),
        output);
  }

  @Test
  void eachTestBelongsToOneSuiteAndARunWithoutTestsFails() throws Exception {
    test(
        "ATest",
        """
        @Test void quick() {}
        @Tag("long") @Tag("required") @RepeatedTest(2) void required() {}
        @Tag("long") @RepeatedTest(4) void rotating() {}
        """);
    for (boolean allLong : List.of(false, true)) {
      allTestsLong = allLong;
      List<Integer> expected = allLong ? List.of(0, 2, 5) : List.of(1, 2, 4);
      for (Suite suite : Suite.values()) {
        int count = expected.get(suite.ordinal());
        assertEquals(count > 0, run(EnumSet.of(suite), PLAIN));
        assertEquals(count + " passed, 0 failed, 0 skipped", summary());
      }
    }
  }

  @Test
  void aSkipNeedsAListedReasonWhenSkipsAreStrict() throws Exception {
    test("ATest", "@Test void listed() { Assumptions.abort(); } @Disabled @Test void other() {}");
    test("BTest", "@BeforeAll static void setUp() { Assumptions.abort(); } @Test void never() {}");
    write(AllowedSkips.FILE, "# A comment.\nATest#listed  It needs a card.\n");
    assertTrue(run(EnumSet.of(Suite.QUICK), PLAIN));
    assertFalse(run(EnumSet.of(Suite.QUICK), new RunOptions(1, List.of(), false, false, true)));
    assertEquals("0 passed, 2 failed, 1 skipped", summary());
  }

  @Test
  void coverageTellsWhatOnlyOneClassReaches() throws Exception {
    write(
        "m/main/io/phenixdb/p/Sign.java",
        """
        package io.phenixdb.p;
        interface Sign {
          static int of(int x) {
            if (x > 0) return 1;
            if (x < 0) return -1;
            return 0;
          }
        }
        """);
    test("ATest", "@Test void some() { Sign.of(1); }");
    test("BTest", "@Test void more() { Sign.of(1); Sign.of(-1); }");
    assertTrue(run(EnumSet.of(Suite.QUICK), new RunOptions(2, List.of(), true, true, false)));
    assertTrue(output.contains("lines 66.67% (2 of 3), branches 75.00% (3 of 4)"), output);
    List<String> table = Files.readAllLines(root.resolve("target/test-report.tsv"));
    assertTrue(table.stream().anyMatch(row -> row.matches(".*ATest.*\t1\t0")), table::toString);
    assertTrue(table.stream().anyMatch(row -> row.matches(".*BTest.*\t2\t1")), table::toString);
    assertEquals(3, Files.readAllLines(root.resolve("times.tsv")).size());
  }
}
