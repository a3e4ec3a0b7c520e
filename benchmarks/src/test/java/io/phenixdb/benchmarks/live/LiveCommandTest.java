package io.phenixdb.benchmarks.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("long")
class LiveCommandTest {
  private final StringWriter out = new StringWriter();

  private int run(String... arguments) {
    return new CommandLine(new LiveCommand())
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(arguments);
  }

  /** The command fails if a change fails, a client gets an error or a write is lost. */
  @Test
  void everyChangeSucceedsBesideTheClients() {
    assertEquals(0, run("--rows", "100000", "--seconds", "0.05", "--peers"), out::toString);
    for (Migration migration : Migration.ALL) {
      assertTrue(out.toString().contains(migration.name() + ": longest wait"), out::toString);
    }
  }

  @Test
  void anUnknownChangeIsWrongUsage() {
    assertEquals(2, run("--only", "no such change"));
  }
}
