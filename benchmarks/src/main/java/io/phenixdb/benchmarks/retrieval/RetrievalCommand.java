package io.phenixdb.benchmarks.retrieval;

import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.PostgresServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import io.phenixdb.storage.runtime.file.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code ./phenix bench retrieval}: prints the median time and the recall of each {@link Shape}.
 */
@Command(
    name = "bench retrieval",
    mixinStandardHelpOptions = true,
    description =
        "Searches below joins, filters and groups through the PostgreSQL port, in a heap of 2 GB.")
public final class RetrievalCommand implements Callable<Integer> {

  private static final int PASSES = 3;
  private static final double TARGET_RECALL = 0.95;
  private static final List<Integer> SEARCH_WIDTHS = List.of(20, 40, 60, 100, 200, 400, 1_000);

  /** The rows of each commit of the writer, and the milliseconds between its commits. */
  private static final int WRITTEN_ROWS = 50;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(names = "--rows", paramLabel = "N", description = "chunks (default: 200000)")
  private int rows = 200_000;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "for each shape and pass (default: 1)")
  private double seconds = 1;

  @Option(
      names = "--vectors",
      paramLabel = "FILE",
      description =
          "unit vectors to use, one [1,2,...] a line (default: generated, 768 dimensions)")
  private @Nullable Path vectors;

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "passages.txt and questions.txt, whose lines the model of EMBED embeds")
  private @Nullable Path data;

  @Option(names = "--recall", description = "instead, compare true and reported recall on --data")
  private boolean recall;

  @Option(names = "--peers", description = "PostgreSQL with pgvector too, where it is installed")
  private boolean peers;

  @Option(names = "--early", description = "also measure from the moment that CREATE INDEX returns")
  private boolean early;

  @Override
  public Integer call() throws Exception {
    if (recall) {
      if (data == null) {
        throw new ParameterException(spec.commandLine(), "--recall needs --data");
      }
      new RecallReport(embeddings(data), line -> print("%s", line)).print();
      return 0;
    }
    Corpus corpus = corpus();
    if (corpus == null || !(seconds > 0)) {
      spec.commandLine()
          .getErr()
          .println(
              "phenix: --rows takes at least 1000, --vectors at least 2000 lines, --seconds more than 0");
      return 2;
    }
    Map<Shape, Searcher.Result> own;
    Path folder = Files.createTempDirectory("phenix-retrieval");
    try (DatabaseServer server =
            ServerProcess.phenixForPostgres(folder, List.of("-Xms2g", "-Xmx2g"));
        Connection connection = DriverManager.getConnection(server.url())) {
      Searcher searcher = loaded(connection, corpus);
      searcher.execute("CREATE FULLTEXT INDEX ON chunk (body)");
      print(
          "PhenixDB: RPI built in %.1f s",
          searcher.execute("CREATE VECTOR INDEX chunk_e ON chunk (e) DISTANCE COSINE"));
      if (early) {
        measure("PhenixDB, once the index exists", searcher, true);
      }
      searcher.awaitIndexes();

      searcher.execute("CHECKPOINT");
      passes(searcher, false);
      own = measure("PhenixDB", searcher, true);
      print(
          "leaves of the tree for 10 rows: %d; distances estimated for 10 rows: %d, for 100: %d",
          searcher.leaves(), searcher.effort(10), searcher.effort(100));
      besideWriter(server, searcher);
    } finally {
      FileTrees.delete(folder);
    }
    try (DatabaseServer postgres =
        peers ? PostgresServer.start("shared_buffers=4GB", "jit=off") : null) {
      if (postgres != null) {
        comparePgvector(postgres, corpus, own);
      } else if (peers) {
        print("left out: PostgreSQL is not installed");
      }
    }
    return 0;
  }

  /** Null if it would be too small. */
  private @Nullable Corpus corpus() throws IOException {
    if (data != null) {
      return embeddings(data).corpus();
    }
    if (vectors == null) {
      return rows < Corpus.BLOCK_ROWS ? null : new Corpus(rows, new HardEmbeddings()::block);
    }
    try (Stream<String> lines = Files.lines(vectors)) {
      float[][] all = lines.map(RetrievalCommand::parse).toArray(float[][]::new);
      int blocks = all.length / Corpus.BLOCK_ROWS;
      return blocks < 2
          ? null
          : new Corpus(
              (blocks - 1) * Corpus.BLOCK_ROWS,
              block ->
                  Arrays.copyOfRange(
                      all,
                      block % blocks * Corpus.BLOCK_ROWS,
                      (block % blocks + 1) * Corpus.BLOCK_ROWS));
    }
  }

  private RealEmbeddings embeddings(Path folder) throws IOException {
    return RealEmbeddings.read(folder, line -> print("%s", line));
  }

  private static float[] parse(String line) {
    String[] parts = line.replaceAll("[\\[\\]\"]", "").split(",", -1);
    float[] vector = new float[parts.length];
    for (int i = 0; i < parts.length; i++) {
      vector[i] = Float.parseFloat(parts[i]);
    }
    return vector;
  }

  private Searcher loaded(Connection connection, Corpus corpus) throws SQLException, IOException {
    corpus.load(connection);
    return new Searcher(
        connection, corpus, Duration.ofMillis(Math.round(seconds * 1_000)), new AtomicInteger());
  }

  private Map<Shape, Searcher.Result> measure(String title, Searcher searcher, boolean judged)
      throws SQLException {
    print("%n%-30s %9s %7s %9s", title, "ms", "recall", "to plain");
    Map<Shape, Searcher.Result> results = passes(searcher, judged);
    Map<Shape.Kind, Double> plain = new EnumMap<>(Shape.Kind.class);
    for (Shape shape : Shape.ALL) {
      Searcher.Result result = Objects.requireNonNull(results.get(shape));
      print(
          shape,
          result,
          result.medianMillis()
              / plain.computeIfAbsent(
                  shape.ranksByDistance() ? Shape.Kind.CHUNKS : shape.kind(),
                  _ -> result.medianMillis()));
    }
    return results;
  }

  /** The median of each shape. The shapes take turns, so that a slow minute affects all. */
  private static Map<Shape, Searcher.Result> passes(Searcher searcher, boolean judged)
      throws SQLException {
    Map<Shape, List<Searcher.Result>> all = new HashMap<>();
    for (int pass = 0; pass < PASSES; pass++) {
      for (Shape shape : Shape.ALL) {
        all.computeIfAbsent(shape, _ -> new ArrayList<>()).add(searcher.run(shape, judged));
      }
    }
    return all.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> median(entry.getValue())));
  }

  private static Searcher.Result median(List<Searcher.Result> results) {
    return results.stream()
        .sorted(Comparator.comparingDouble(Searcher.Result::medianMillis))
        .toList()
        .get(results.size() / 2);
  }

  private void besideWriter(DatabaseServer server, Searcher searcher) throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
      Future<Double> rate = thread.submit(() -> write(server, searcher.corpus(), done));
      try {
        measure("PhenixDB beside a writer", searcher, false);
      } finally {
        done.set(true);
      }
      print("rows written a second: %.0f", rate.get());
    }
  }

  /** Writes one row a millisecond, and returns the rate that it achieved. */
  private static double write(DatabaseServer server, Corpus corpus, AtomicBoolean done)
      throws Exception {
    long start = System.nanoTime();
    int written = 0;
    try (Connection connection = DriverManager.getConnection(server.url())) {
      for (; !done.get(); written += WRITTEN_ROWS) {
        Thread.sleep(Duration.ofMillis(written).minusNanos(System.nanoTime() - start));
        corpus.copy(connection, corpus.rows() + written, corpus.rows() + written + WRITTEN_ROWS);
      }
    }
    return written * 1e9 / (System.nanoTime() - start);
  }

  /** Each shape gets the least search width that reaches the target recall, or ours if less. */
  private void comparePgvector(
      DatabaseServer postgres, Corpus corpus, Map<Shape, Searcher.Result> own)
      throws SQLException, IOException {
    try (Connection connection = DriverManager.getConnection(postgres.url())) {
      Searcher searcher = loaded(connection, corpus);
      searcher.execute("SET maintenance_work_mem = '2GB'; SET hnsw.iterative_scan = strict_order");
      print(
          "%npgvector: HNSW built in %.1f s",
          searcher.execute("CREATE INDEX ON chunk USING hnsw (e vector_cosine_ops)"));
      print("%-30s %9s %7s %9s", "pgvector", "ms", "recall", "ours / it");
      DoubleSummaryStatistics logRatios = new DoubleSummaryStatistics();
      for (Shape shape : Shape.ALL.stream().filter(Shape::ranksByDistance).toList()) {
        Searcher.Result ours = Objects.requireNonNull(own.get(shape));
        Searcher.Result theirs;
        Iterator<Integer> widths = SEARCH_WIDTHS.iterator();
        do {
          searcher.execute("SET hnsw.ef_search = " + widths.next());
          theirs = searcher.run(shape, true);
        } while (widths.hasNext() && theirs.recall() < Math.min(TARGET_RECALL, ours.recall()));
        theirs = median(List.of(theirs, searcher.run(shape, true), searcher.run(shape, true)));
        print(shape, theirs, ours.medianMillis() / theirs.medianMillis());
        logRatios.accept(Math.log(ours.medianMillis() / theirs.medianMillis()));
      }
      print("geometric mean of the ratios: %.2f", Math.exp(logRatios.getAverage()));
    }
  }

  private void print(Shape shape, Searcher.Result result, double ratio) {
    print(
        "%-30s %9.2f %7s %9.2f",
        shape.name(),
        result.medianMillis(),
        Double.isNaN(result.recall()) ? "" : String.format(Locale.ROOT, "%.3f", result.recall()),
        ratio);
  }

  private void print(String format, Object... values) {
    spec.commandLine().getOut().printf(Locale.ROOT, format + "%n", values).flush();
  }
}
