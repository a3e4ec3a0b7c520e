package io.phenixdb.benchmarks.recall;

import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./phenix bench recall}: the quality and the speed of a memory, and of its feedback. */
@Command(
    name = "bench recall",
    mixinStandardHelpOptions = true,
    description = "The memory for assistants: evidence, feedback, strength, tiering and speed.")
public final class RecallCommand implements Callable<Integer> {
  private final CommandSpec noSpec = CommandSpec.create();

  @Spec private CommandSpec spec = noSpec;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description =
          "turns.jsonl, questions.jsonl and perhaps rewordings.jsonl, or uses.tsv; may be repeated"
              + " (default: generated data, and the speed)")
  private List<Path> data = new ArrayList<>();

  @Option(
      names = "--rows",
      defaultValue = "300000",
      description = "notes for the speed (default: ${DEFAULT-VALUE})")
  private int rows;

  @Option(
      names = "--users",
      defaultValue = "500",
      description = "the users who own them (default: ${DEFAULT-VALUE})")
  private int users;

  @Override
  public Integer call() throws IOException, SQLException {
    Path scratch = Files.createTempDirectory("phenix-recall");
    try {
      measure(scratch, spec.commandLine().getOut());
    } finally {
      FileTrees.delete(scratch);
    }
    return 0;
  }

  private void measure(Path scratch, PrintWriter out) throws IOException, SQLException {
    for (Path folder : data) {
      out.println(folder);
      if (Files.exists(folder.resolve("uses.tsv"))) {
        UseReport.print(UseReport.read(folder.resolve("uses.tsv")), scratch.resolve("uses"), out);
      } else {
        QualityReport.print(JudgedNotes.read(folder), out);
      }
      out.flush();
    }
    if (data.isEmpty()) {
      int some = Math.min(rows, 1000);
      QualityReport.print(new GeneratedNotes(500, 32).judged(some), out);
      UseReport.print(UseReport.generated(some), scratch.resolve("uses"), out);
      out.flush();
      SpeedReport.print(rows, users, some / 2, scratch.resolve("speed"), out);
      out.flush();
    }
  }
}
