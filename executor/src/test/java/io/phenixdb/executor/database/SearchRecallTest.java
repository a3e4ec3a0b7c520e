package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recall that users get and the recall that is reported, against a search by brute force. */
@Tag("long")
class SearchRecallTest {
  private static final int DIMENSION = 32;
  private static final int SEARCHES = 600;
  private static final double TARGET = 0.95;

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");
  private final Random random = new Random(Long.getLong("phenix.test.seed", 1));
  private List<float[]> vectors = List.of();

  @AfterEach
  void close() {
    database.close();
  }

  private void load(int count, IntFunction<float[]> vector) {
    vectors = IntStream.range(0, count).mapToObj(vector).toList();
    run(session, "CREATE TABLE t (id INT PRIMARY KEY, e VECTOR(" + DIMENSION + "))");
    session
        .prepare("INSERT INTO t VALUES (?, ?)")
        .executeBatch(
            IntStream.range(0, count).mapToObj(id -> List.of(id, vectors.get(id))).toList());
    run(session, "CREATE VECTOR INDEX by_e ON t (e) DISTANCE EUCLIDEAN");
    await(() -> status().state() == VectorIndexStatus.State.READY);
  }

  private float[] around(float[] centre, double noise) {
    float[] vector = new float[DIMENSION];
    for (int i = 0; i < DIMENSION; i++) {
      vector[i] = (float) (centre[i] + noise * random.nextGaussian());
    }
    return vector;
  }

  private float[] anywhere() {
    return around(new float[DIMENSION], 1);
  }

  /** Rows in tight clusters need one leaf, but queries between the clusters need many. */
  private void loadClusters() {
    List<float[]> centres = Stream.generate(this::anywhere).limit(100).toList();
    load(10_000, row -> around(centres.get(row % centres.size()), 0.35));
  }

  /** The mean recall of searches for k rows among those whose id is a multiple of a number. */
  private double recall(int searches, int k, int step) {
    String sql =
        "SELECT id FROM t%s ORDER BY e <-> '%%s' LIMIT %d"
            .formatted(step == 1 ? "" : " WHERE MOD(id, " + step + ") = 0", k);
    double hits = 0;
    for (int search = 0; search < searches; search++) {
      float[] query = anywhere();
      double[] all = vectors.stream().mapToDouble(vector -> distance(vector, query)).toArray();
      double bound =
          IntStream.range(0, all.length / step)
              .mapToDouble(i -> all[i * step])
              .sorted()
              .toArray()[k - 1];
      hits +=
          rows(session, sql.formatted(Arrays.toString(query))).stream()
              .filter(row -> all[((Number) row.getFirst()).intValue()] <= bound)
              .count();
    }
    return hits / k / searches;
  }

  private static double distance(float[] a, float[] b) {
    double sum = 0;
    for (int i = 0; i < DIMENSION; i++) {
      sum += (a[i] - b[i]) * (a[i] - b[i]);
    }
    return sum;
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.05})
  void copiesDoNotMisleadTheCalibration(double edits) {
    List<float[]> originals = Stream.generate(this::anywhere).limit(1000).toList();
    load(12_000, row -> around(originals.get(row % originals.size()), edits));
    // No group has enough searches to change the first widening.
    assertTrue(recall(20, 1, 1) + recall(20, 10, 1) + recall(20, 100, 1) > 3 * (TARGET - 0.05));
    assertTrue(status().effort() > 4, status().toString());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "10, 1", "100, 1", "10, 2"})
  void theEffortFollowsQueriesThatAreUnlikeTheRows(int k, int step) {
    loadClusters();
    double before = recall(20, k, step);
    var _ = recall(SEARCHES - 20, k, step);
    await(() -> status().searches().searches() >= SEARCHES / 2);
    double after = recall(SEARCHES, k, step);
    List<Object> reported =
        rows(session, "SELECT search_recall, checked_searches FROM sys.vector_health").getFirst();
    String figures = "before " + before + ", after " + after + ", reported " + reported;
    System.out.println(figures);
    assertTrue(after >= TARGET - 0.03, figures);
    assertEquals(after, (Double) reported.get(0), 0.03, figures);
    assertTrue(((Number) reported.get(1)).intValue() >= SEARCHES / 2, figures);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hnsw.ef_search = 1000", "ivfflat.probes = 100"})
  void theSettingsOfPgvectorRaiseTheEffort(String setting) {
    loadClusters();
    assertTrue(recall(20, 10, 1) < TARGET);
    run(session, "SET " + setting);
    assertTrue(recall(50, 10, 1) > 0.99);
  }

  private VectorIndexStatus status() {
    long id = database.engine().catalog().vectorIndex(new QualifiedName("main", "by_e")).id();
    return database.engine().derivedIndex(id).vectors();
  }

  /** The index works on its own thread meanwhile. */
  private static void await(BooleanSupplier done) {
    while (!done.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      Thread.yield();
    }
  }
}
