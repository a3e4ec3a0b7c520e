package io.phenixdb.benchmarks.retrieval;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.benchmarks.dataset.EmbeddedTexts;
import io.phenixdb.benchmarks.dataset.TopicEmbeddings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class RetrievalCommandTest {
  @Test
  void theReportedRecallIsThatOfTheQuestions(@TempDir Path folder) throws IOException {
    TopicEmbeddings model = new TopicEmbeddings(16);
    EmbeddedTexts cache = new EmbeddedTexts(text -> model.draw(1, text.hashCode())[0], _ -> {});
    for (String name : List.of("passages", "questions")) {
      List<String> lines = IntStream.range(0, 5_000).mapToObj(n -> n + name).toList();
      assertEquals(5_000, cache.of(Files.write(folder.resolve(name + ".txt"), lines)).length);
    }
    StringWriter out = new StringWriter();
    assertEquals(
        0,
        new CommandLine(new RetrievalCommand())
            .setOut(new PrintWriter(out))
            .execute("--data", folder.toString(), "--recall"),
        out::toString);
    List<String> lines = out.toString().lines().skip(1).toList();
    assertEquals(12, lines.size(), out::toString);
    for (String line : lines) {
      String[] figures = line.substring(30).strip().split(" +", -1);
      assertTrue(Double.parseDouble(figures[2]) > 0.85, line);
      assertEquals(Double.parseDouble(figures[2]), Double.parseDouble(figures[3]), 0.1, line);
    }
  }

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
