package io.phenixdb.benchmarks.retrieval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("long")
class RetrievalCommandTest {
  @Test
  void eachShapeFindsTheNearestRows() {
    StringWriter out = new StringWriter();
    assertEquals(
        0,
        new CommandLine(new RetrievalCommand())
            .setOut(new PrintWriter(out))
            .execute("--rows", "2000", "--seconds", "0.02"),
        out::toString);
    for (Shape shape : Shape.ALL.stream().filter(Shape::ranksByDistance).toList()) {
      String line =
          out.toString()
              .lines()
              .filter(each -> each.startsWith(shape.name() + "  "))
              .findFirst()
              .orElseThrow();
      assertTrue(
          Double.parseDouble(line.substring(shape.name().length()).strip().split(" +", -1)[1])
              >= 0.7,
          line);
    }
  }
}
