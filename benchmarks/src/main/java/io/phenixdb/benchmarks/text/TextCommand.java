package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.ProcessClock;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench text}: indexes a million short texts, searches them, and prints a line for
 * each system; with conversations also how much of the evidence for their questions is found.
 */
@Command(
    name = "bench text",
    mixinStandardHelpOptions = true,
    description = "Search by words: speed over generated texts, recall in conversations.")
public final class TextCommand implements Callable<Integer> {
  private final CommandSpec noSpec = CommandSpec.create();

  @Spec private CommandSpec spec = noSpec;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "conversations: turns.jsonl and questions.jsonl, which names their evidence")
  private @Nullable Path data;

  @Option(names = "--peers", description = "measure Lucene and SQLite in the same run, too")
  private boolean peers;

  @Option(names = "--frequent", description = "texts and questions with words that many texts have")
  private boolean frequent;

  @Option(names = "--fields", description = "instead, rank documents by three weighted fields")
  private boolean fields;

  @Option(
      names = "--cranfield",
      paramLabel = "FOLDER",
      description = "instead, the same with nDCG@10 over cran.all.1400, cran.qry and cranqrel")
  private @Nullable Path cranfield;

  @Option(
      names = "--texts",
      defaultValue = "1000000",
      description = "how many texts (default: ${DEFAULT-VALUE})")
  private int count;

  /** Opens a system in an empty folder. */
  @FunctionalInterface
  private interface Opening {
    TextSystem open(Path folder) throws IOException, SQLException;
  }

  @Override
  public Integer call() throws IOException, SQLException {
    PrintWriter out = spec.commandLine().getOut();
    if (fields) {
      new FieldsReport(out, peers).generated(new GeneratedTexts(1, frequent), count);
    }
    if (cranfield != null) {
      new FieldsReport(out, peers).judged(Cranfield.read(cranfield));
    }
    if (!fields && cranfield == null) {
      measureOneField(out);
    }
    if (data != null) {
      printEvidence(EvidenceRecall.of(data), out);
    }
    out.flush();
    return 0;
  }

  private void measureOneField(PrintWriter out) throws IOException, SQLException {
    GeneratedTexts generated = new GeneratedTexts(1, frequent);
    List<String> texts = new ArrayList<>();
    long characters = 0;
    for (int i = 0; i < count; i++) {
      texts.add(generated.next());
      characters += texts.getLast().length();
    }
    List<String> questions =
        Stream.generate(generated::question)
            .limit(SearchTimes.WARM_UP + SearchTimes.QUESTIONS)
            .toList();
    out.printf(Locale.ROOT, "%,d texts of %,d characters; CPU times%n", count, characters / count);
    out.printf(
        Locale.ROOT,
        "%-12s %16s %24s %30s%n",
        "",
        "indexed a second",
        "index, % of the text",
        "best ten: median, 95 % in ms");
    List<Opening> openings = new ArrayList<>(List.of(PhenixTexts::new));
    if (peers) {
      openings.add(LuceneTexts::new);
      openings.add(SqliteTexts::new);
    }
    for (Opening opening : openings) {
      measure(opening, texts, questions, characters);
    }
  }

  private static void printEvidence(List<EvidenceRecall> recalls, PrintWriter out) {
    for (EvidenceRecall recall : recalls) {
      out.printf(
          Locale.ROOT,
          "evidence for %,d questions among the first 5, 10, 20 turns, %s: %.1f, %.1f, %.1f %% in"
              + " %.1f ms%n",
          recall.questions(),
          recall.search().title(),
          recall.at5(),
          recall.at10(),
          recall.at20(),
          recall.millis());
    }
  }

  private void measure(Opening opening, List<String> texts, List<String> questions, long characters)
      throws IOException, SQLException {
    Path folder = Files.createTempDirectory("phenix-texts");
    try (TextSystem system = opening.open(folder)) {
      system.take(texts);
      long start = ProcessClock.cpuNanos();
      system.index();
      double seconds = (ProcessClock.cpuNanos() - start) / 1e9;
      Latencies times = SearchTimes.of(system::best, questions);
      PrintWriter out = spec.commandLine().getOut();
      out.printf(
          Locale.ROOT,
          "%-12s %,16.0f %24.0f %15.2f %14.2f%n",
          system.name(),
          texts.size() / seconds,
          100.0 * system.indexBytes() / characters,
          times.micros(0.5) / 1e3,
          times.micros(0.95) / 1e3);
      out.flush();
    } finally {
      FileTrees.delete(folder);
    }
  }
}
