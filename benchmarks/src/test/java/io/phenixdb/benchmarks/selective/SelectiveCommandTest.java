package io.phenixdb.benchmarks.selective;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("long")
class SelectiveCommandTest {
  @Test
  void eachStatementHasThePeersAnswer() {
    StringWriter out = new StringWriter();
    assertEquals(
        0,
        new CommandLine(new SelectiveCommand())
            .setOut(new PrintWriter(out))
            .execute("--rows", "5000", "--seconds", "0.01", "--peers"),
        out::toString);
    assertEquals(ShortStatement.ALL.size() + 1, out.toString().lines().count(), out::toString);
  }
}
