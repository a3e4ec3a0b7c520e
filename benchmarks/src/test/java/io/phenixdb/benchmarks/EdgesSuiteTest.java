package io.phenixdb.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class EdgesSuiteTest {
  @Test
  void everyBenchmarkRunsOnGeneratedWalks(@TempDir Path folder) {
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new BenchCommand())
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(out))
            .execute(
                "edges",
                "--quick",
                "--json",
                folder.resolve("edges.json").toString(),
                "--dir",
                folder.toString());
    assertEquals(0, code, out::toString);
    assertTrue(out.toString().contains("next click among five"), out::toString);
  }
}
