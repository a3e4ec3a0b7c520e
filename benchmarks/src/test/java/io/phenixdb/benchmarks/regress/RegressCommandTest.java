package io.phenixdb.benchmarks.regress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class RegressCommandTest {
  @TempDir Path folder;
  private final StringWriter out = new StringWriter();
  private final RegressCommand command = new RegressCommand();

  private Path file() {
    return folder.resolve("figures.json");
  }

  private int run(String... more) {
    List<String> arguments = new ArrayList<>(List.of("--quick", "--figures", file().toString()));
    arguments.addAll(List.of(more));
    return new CommandLine(command)
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(arguments.toArray(String[]::new));
  }

  /** A trial checks each answer. */
  @Test
  void recordingKeepsAllPathsAndTheFiguresOfOtherMachines() throws IOException {
    KeptFigures figures = new KeptFigures(file());
    figures.keep("another", Map.of("insert", 1.5));
    assertEquals(0, run("--record"), out::toString);
    assertEquals(Map.of("insert", 1.5), figures.of("another"));
    Map<String, Double> recorded = figures.of(command.kind());
    assertEquals(11, recorded.size(), recorded::toString);
    assertTrue(recorded.values().stream().allMatch(ratio -> ratio > 0), recorded::toString);
  }

  @Test
  void anUnknownKindOfMachineIsToldHowToRecord() {
    assertEquals(2, run());
    assertTrue(out.toString().contains(command.kind()), out::toString);
    assertTrue(out.toString().contains("--record"), out::toString);
  }

  @Test
  void aDamagedFileIsNamedAndLeftAlone() throws IOException {
    Files.writeString(file(), "<<<<<<< HEAD");
    assertEquals(1, run("--record"));
    assertTrue(out.toString().contains("is no file of figures"), out::toString);
    assertEquals("<<<<<<< HEAD", Files.readString(file()));
  }
}
