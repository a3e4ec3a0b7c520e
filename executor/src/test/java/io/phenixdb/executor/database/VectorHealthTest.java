package io.phenixdb.executor.database;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static io.phenixdb.executor.database.Sessions.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.monitor.health.DataHealth;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Drift, mixed models, near-duplicates and retraining. */
@Tag("long")
class VectorHealthTest {
  private static final int DIMENSION = 96;

  private final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  private final Session session = database.connect("");
  private final Random random = new Random(1);

  @BeforeEach
  void create() {
    run(session, "CREATE TABLE t (e VECTOR(" + DIMENSION + "))");
  }

  @AfterEach
  void close() {
    database.close();
  }

  private void load(int count, IntFunction<float[]> vector) {
    session
        .prepare("INSERT INTO t VALUES (?)")
        .executeBatch(IntStream.range(0, count).mapToObj(vector).map(List::of).toList());
  }

  /** Normal noise around a centre. */
  private float[] around(IntToDoubleFunction centre, double noise) {
    float[] vector = new float[DIMENSION];
    for (int i = 0; i < DIMENSION; i++) {
      vector[i] = (float) (centre.applyAsDouble(i) + noise * random.nextGaussian());
    }
    return vector;
  }

  private void assertHealth(String columns, Object... expected) {
    assertEquals(
        List.of(Arrays.asList(expected)),
        rows(session, "SELECT " + columns + " FROM sys.vector_health"));
  }

  @Test
  void shuffledClassesAreNoDrift() {
    load(1000, row -> around(i -> row % 2 / 2.0, 1));
    run(session, "CREATE VECTOR INDEX ON t (e)");
    assertHealth("drifted, recall, near_duplicates, warning", false, 1.0, 0.0, null);
  }

  @Test
  void classesThatArriveOneAfterAnotherAreDrift() {
    load(1000, row -> around(i -> row < 800 ? 1 : 1.5, 1));
    assertHealth("drifted, baseline", true, "older rows");
  }

  @Test
  void newVectorsAreComparedWithThoseThatTheIndexWasBuiltOn() {
    load(4000, row -> around(i -> 1, 1));
    run(session, "CREATE VECTOR INDEX ON t (e)");
    load(120, row -> around(i -> 1.6, 1));
    assertHealth("drifted, baseline", true, "index");
    run(session, "REINDEX TABLE t");
    assertHealth("drifted, baseline", false, "older rows");
  }

  @Test
  void interleavedModelsAreToldByTheirNorms() {
    load(1000, row -> around(i -> row % 4 * 10, 1));
    assertHealth("mixed_models, warning LIKE '%two models%norms%'", true, true);
  }

  @Test
  void interleavedModelsOfOneNormAreToldByTheirDirections() {
    load(1000, row -> around(i -> row % 3 == 0 && i % 2 == 0 ? -1 : 1, 1));
    assertHealth("drifted, warning LIKE '%two models%orthogonal%'", false, true);
  }

  @Test
  void manyTopicsOfOneModelAreNoMixture() {
    load(1000, row -> around(i -> i % 8 == row % 8 ? 3 : 0, 1));
    assertHealth("mixed_models", false);
  }

  @Test
  void nearDuplicatesAreFoundWithAndWithoutAnIndex() {
    List<float[]> originals = Stream.generate(() -> around(i -> 0, 1)).limit(900).toList();
    load(1200, row -> around(i -> originals.get(row % 900)[i], 0.01));
    String share = "SELECT near_duplicates FROM sys.vector_health";
    assertEquals(0.5, (Double) value(session, share), 0.1);
    run(session, "CREATE VECTOR INDEX ON t (e)");
    assertEquals(0.5, (Double) value(session, share), 0.1);
  }

  @Test
  void anIndexIsRetrainedWhenDriftLowersItsRecall() {
    TurnedClock clock = new TurnedClock();
    DecisionLog log = new DecisionLog();
    SimpleMeterRegistry meters = new SimpleMeterRegistry();
    DataHealth health = new DataHealth(database.engine(), log, meters, clock);
    Runnable step =
        () -> {
          clock.now = clock.now.plus(Duration.ofMinutes(5));
          health.step(false, () -> {});
        };
    // One leaf suffices for tight clusters. The neighbours of a vector between them are in many.
    run(session, "DROP TABLE t");
    run(session, "CREATE TABLE t (e VECTOR(16))");
    load(
        8_000,
        row -> Arrays.copyOf(around(i -> i != row % 16 ? 0 : row % 32 < 16 ? 100 : -100, 1), 16));
    run(session, "CREATE VECTOR INDEX by_e ON t (e) DISTANCE EUCLIDEAN");
    await(() -> status().state() == VectorIndexStatus.State.READY);
    step.run();
    assertEquals(List.of(), log.all());

    load(700, row -> Arrays.copyOf(around(i -> 0, 1), 16));
    await(() -> status().inStructure() == 8_700);
    VectorIndexStatus before = status();
    step.run();
    assertEquals(
        1, meters.get("phenix.health.vector.warnings").tag("kind", "low_recall").gauge().value());
    TableStorage storage = database.engine().storageOf(index().tableId()).getFirst();
    await(() -> storage.addedSinceTraining(index().id()) == 0 && !status().equals(before));
    step.run();
    assertEquals(
        List.of("trying", "kept"),
        log.all().stream().map(DecisionLog.Decision::outcome).toList(),
        log.all().toString());
    assertEquals(1, meters.get("phenix.health.actions").tag("action", "retrain").counter().count());
    assertHealth("recall > 0.9", true);
  }

  private VectorIndexDefinition index() {
    return database.engine().catalog().vectorIndex(new QualifiedName("main", "by_e"));
  }

  private VectorIndexStatus status() {
    return database.engine().derivedIndex(index().id()).vectors();
  }

  /** The index works on its own thread meanwhile. */
  private static void await(BooleanSupplier done) {
    while (!done.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
      Thread.yield();
    }
  }
}
