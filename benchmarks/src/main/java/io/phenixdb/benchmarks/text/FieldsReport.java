package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the ranked search over three weighted fields, and prints a line for each system.
 *
 * @param peers whether Lucene is measured too
 */
record FieldsReport(PrintWriter out, boolean peers) {
  /** Opens a system in an empty folder. */
  @FunctionalInterface
  private interface Opening {
    FieldSystem open(Path folder) throws IOException, SQLException;
  }

  /** Gives further figures of a system that has its documents. */
  @FunctionalInterface
  private interface Figures {
    String of(FieldSystem system) throws IOException, SQLException;
  }

  /** Searches generated documents. */
  void generated(GeneratedTexts generated, int count) throws IOException, SQLException {
    List<List<String>> documents = Stream.generate(generated::document).limit(count).toList();
    List<String> questions =
        Stream.generate(generated::question)
            .limit(SearchTimes.WARM_UP + SearchTimes.QUESTIONS)
            .toList();
    heading(documents.size() + " generated documents", "");
    measure(documents, questions, List.of(), _ -> "");
  }

  /** Searches a judged collection. Its questions are too few to warm up with other ones. */
  void judged(Cranfield collection) throws IOException, SQLException {
    List<String> own = collection.questions();
    List<String> repeated =
        IntStream.range(0, SearchTimes.WARM_UP + SearchTimes.QUESTIONS)
            .mapToObj(i -> own.get(i % own.size()))
            .toList();
    heading(collection.documents().size() + " judged documents", "   nDCG@10");
    measure(
        collection.documents(),
        repeated,
        List.of(LuceneFields::withOwnWords),
        system -> {
          List<List<Integer>> rankings = new ArrayList<>();
          for (String question : own) {
            rankings.add(system.best(question));
          }
          return String.format(Locale.ROOT, "%10.4f", collection.ndcg(rankings));
        });
  }

  private void heading(String documents, String more) {
    out.printf(
        Locale.ROOT,
        "%s with the fields %s, weighted %s; CPU times%n",
        documents,
        FieldSystem.FIELDS,
        FieldSystem.WEIGHTS);
    out.printf(Locale.ROOT, "%-12s %30s%s%n", "", "best ten: median, 95 % in ms", more);
  }

  private void measure(
      List<List<String>> documents,
      List<String> questions,
      List<Opening> morePeers,
      Figures figures)
      throws IOException, SQLException {
    List<Opening> openings = new ArrayList<>(List.of(PhenixFields::new));
    if (peers) {
      openings.add(LuceneFields::withSameWords);
      openings.addAll(morePeers);
    }
    for (Opening opening : openings) {
      Path folder = Files.createTempDirectory("phenix-fields");
      try (FieldSystem system = opening.open(folder)) {
        system.index(documents);
        Latencies times = SearchTimes.of(system::best, questions);
        out.printf(
            Locale.ROOT,
            "%-12s %15.2f %14.2f%s%n",
            system.name(),
            times.micros(0.5) / 1e3,
            times.micros(0.95) / 1e3,
            figures.of(system));
        out.flush();
      } finally {
        FileTrees.delete(folder);
      }
    }
  }
}
