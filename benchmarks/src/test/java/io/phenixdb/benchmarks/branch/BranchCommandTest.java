package io.phenixdb.benchmarks.branch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class BranchCommandTest {
  @Test
  void aSmallRunReportsBothParts() {
    StringWriter out = new StringWriter();

    int code =
        new CommandLine(new BranchCommand())
            .setOut(new PrintWriter(out))
            .execute("--tests", "3", "--gigabytes", "0.002");

    assertEquals(0, code);
    assertTrue(
        out.toString().contains("3 tests") && out.toString().contains("on disk"), out::toString);
  }
}
