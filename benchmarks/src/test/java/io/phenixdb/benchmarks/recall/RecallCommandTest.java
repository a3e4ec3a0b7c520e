package io.phenixdb.benchmarks.recall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("long")
class RecallCommandTest {
  @Test
  void everyReportRunsOnGeneratedData() {
    StringWriter out = new StringWriter();
    int status =
        new CommandLine(new RecallCommand())
            .setOut(new PrintWriter(out))
            .execute("--rows", "200", "--users", "2");
    assertEquals(0, status, out::toString);
    assertTrue(
        out.toString().matches("(?s).*rewordings after feedback +10 +100\\.0 .*"), out::toString);
    assertTrue(out.toString().contains("not COLD, by score"), out::toString);
    assertTrue(out.toString().contains("RECALL over 200 notes"), out::toString);
  }
}
