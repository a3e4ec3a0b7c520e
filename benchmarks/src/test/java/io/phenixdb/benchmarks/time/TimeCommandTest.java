package io.phenixdb.benchmarks.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("long")
class TimeCommandTest {
  private final StringWriter out = new StringWriter();

  private int run(String... arguments) {
    return new CommandLine(new TimeCommand())
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(arguments);
  }

  /** The command compares each answer with those of the plain query and the peers. */
  @Test
  void aSmallRunMeasuresAllParts() {
    assertEquals(
        0,
        run("--rows", "20000", "--tsbs-rows", "40000", "--seconds", "0.4", "--peers"),
        out::toString);
    for (String part :
        List.of(
            "Parquet",
            "range of 10,000",
            "meanwhile: lag",
            "no aggregate",
            "lastpoint",
            "to QuestDB")) {
      assertTrue(out.toString().contains(part), out::toString);
    }
  }

  @Test
  void tooFewRowsAreWrongUsage() {
    assertEquals(2, run("--rows", "5"));
  }
}
