package io.phenixdb.executor.file.mirror;

import static io.phenixdb.executor.database.Sessions.rows;
import static io.phenixdb.executor.database.Sessions.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TierDefinition;
import io.phenixdb.storage.catalog.TierMirror;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What others see of a mirror that is interrupted at any of its steps. */
@Tag("long")
class MirrorCrashTest {
  private static final String LOCATION = "test://place";
  private static final String FOLDER = "main/event";

  @TempDir Path folder;
  private final Faults faults = new Faults();
  private final FaultyStore store = new FaultyStore(faults);
  private Database database;
  private Session session;
  private int reads;

  @BeforeEach
  void create() {
    database =
        EmbeddedDatabase.open(
            new DatabaseOptions(
                new StorageOptions(
                    folder.resolve("db"),
                    true,
                    Durability.ON,
                    10,
                    1_024,
                    null,
                    false,
                    Clock.systemUTC()),
                64L << 20));
    session = database.connect("me");
    run(session, "CREATE TABLE event (id BIGINT PRIMARY KEY, kind INT, note VARCHAR)");
    run(session, "CREATE TIER archive WITH (location = '" + folder.resolve("disk") + "')");
  }

  @AfterEach
  void close() {
    session.close();
    database.close();
  }

  /** A mirror of a process that knows nothing but what is on disk. */
  private void refresh() {
    refresh(Clock.systemUTC());
  }

  private void refresh(Clock clock) {
    TierDefinition tier = database.engine().catalog().tiers().getFirst();
    TableDefinition table = database.engine().catalog().table(new QualifiedName("main", "event"));
    var unused =
        new TableMirror(
                database.engine(),
                clock,
                new StateFolder(faults.disk(), folder.resolve("mirror")),
                store,
                () -> {})
            .refresh(
                table,
                new TierDefinition(tier.id(), tier.name(), LOCATION, TierMirror.PARQUET),
                FOLDER);
  }

  private List<List<Object>> inTier() {
    return rows(session, "SELECT * FROM event WHERE TIER_OF(event) = 'ARCHIVE' ORDER BY id");
  }

  /** The rows of some Parquet files in the store. */
  private List<List<Object>> read(List<String> files) throws IOException {
    if (files.isEmpty()) {
      return List.of();
    }
    Path copies = Files.createDirectory(folder.resolve("read-" + reads++));
    for (String file : files) {
      Files.write(copies.resolve(Path.of(file).getFileName()), store.read(file));
    }
    return rows(session, "SELECT * FROM read_parquet('" + copies + "/*.parquet') ORDER BY id");
  }

  private List<List<Object>> byMetadata() throws IOException {
    return read(IcebergFiles.current(store, LOCATION, FOLDER));
  }

  private List<List<Object>> byFolder() throws IOException {
    return read(store.sizes().keySet().stream().filter(name -> name.endsWith(".parquet")).toList());
  }

  private void change(Random random) {
    int from = random.nextInt(3_000);
    int to = from + random.nextInt(400);
    String range = " WHERE id BETWEEN " + from + " AND " + to;
    switch (random.nextInt(6)) {
      case 0, 1 ->
          run(
              session,
              "INSERT INTO event SELECT x, x % 7, 'n' || x FROM generate_series("
                  + from
                  + ", "
                  + to
                  + ") AS g(x) ON CONFLICT DO NOTHING");
      case 2 -> run(session, "DELETE FROM event" + range + " AND kind = " + random.nextInt(7));
      case 3 -> run(session, "UPDATE event SET note = note || '+'" + range + " AND kind = 1");
      case 4 -> run(session, "ALTER TABLE event SET TIER hot" + range);
      default -> {}
    }
    if (random.nextInt(4) > 0) {
      run(session, "ALTER TABLE event SET TIER archive WHERE kind < " + (2 + random.nextInt(5)));
    }
    if (random.nextInt(12) == 0) {
      run(session, "ALTER TABLE event ADD COLUMN c" + from + " INT DEFAULT " + from);
    }
  }

  @Test
  void othersSeeTheRowsOfOneMomentWhereverTheWorkWasCutOff() throws IOException {
    long seed = 20_261_221;
    Random random = new Random(seed);
    // What was in the tier at the last success and since: each of it may be shown.
    List<List<List<Object>>> moments = new ArrayList<>();
    moments.add(List.of());
    int failures = 0;
    for (int round = 0; round < 60; round++) {
      change(random);
      String what = "seed " + seed + ", round " + round;
      List<List<Object>> now = inTier();
      moments.add(now);
      faults.failAfter(random.nextInt(40), random.nextBoolean());
      try {
        refresh();
      } catch (DatabaseException e) {
        failures++;
        faults.end();
        assertTrue(moments.contains(byMetadata()), what);
        if (random.nextBoolean()) {
          continue; // It catches up with the next change.
        }
        refresh();
      }
      faults.end();
      refresh();
      assertEquals(now, byMetadata(), what);
      assertEquals(now, byFolder(), what);
      assertNothingIsLeft(what);
      moments.clear();
      moments.add(now);
    }
    assertTrue(failures > 10, failures + " failures");
  }

  @Test
  void metadataOutliveTheirSnapshotsUntilTheMirrorIsRemoved() {
    for (int id = 1; id <= 4; id++) {
      run(session, "INSERT INTO event VALUES (" + id + ", 1, 'n')");
      run(session, "ALTER TABLE event SET TIER archive");
      refresh(Clock.offset(Clock.systemUTC(), MirrorState.GRACE.multipliedBy(2L * id)));
    }
    Set<String> names = store.sizes().keySet();
    assertEquals(5, names.stream().filter(name -> name.endsWith(".metadata.json")).count());
    assertEquals(2, names.stream().filter(name -> name.contains("/snap-")).count());
    StateFolder state = new StateFolder(faults.disk(), folder.resolve("mirror"));
    new TableMirror(database.engine(), Clock.systemUTC(), state, store, () -> {}).remove();
    assertEquals(Set.of(), store.sizes().keySet());
  }

  @Test
  void theLastColumnIdDoesNotFall() {
    run(session, "INSERT INTO event VALUES (1, 1, 'n')");
    run(session, "ALTER TABLE event SET TIER archive");
    refresh();
    run(session, "ALTER TABLE event DROP COLUMN note");
    refresh();
    assertEquals(lastColumnId(2), lastColumnId(3));
  }

  private long lastColumnId(long version) {
    String name = FOLDER + "/" + MirrorVersion.metadataPath(version);
    Object json = JsonText.read(new String(store.read(name), StandardCharsets.UTF_8), name);
    return (Long) ((Map<?, ?>) json).get("last-column-id");
  }

  /** Every object is one that the state names, and the folder holds no file without a use. */
  private void assertNothingIsLeft(String what) throws IOException {
    StateFolder left = new StateFolder(faults.disk(), folder.resolve("mirror"));
    MirrorState state = left.read();
    if (state == null) {
      assertEquals(Set.of(), store.sizes().keySet(), what);
      return;
    }
    Set<String> named = new TreeSet<>();
    state.current().objects().forEach(name -> named.add(FOLDER + "/" + name));
    state.replaced().forEach(object -> named.add(FOLDER + "/" + object.name()));
    named.add(FOLDER + "/metadata/v1.metadata.json");
    for (long number = 2; number < state.current().number(); number++) {
      named.add(FOLDER + "/" + MirrorVersion.metadataPath(number));
    }
    named.add(FOLDER + "/metadata/version-hint.text");
    assertEquals(named, store.sizes().keySet(), what);
    try (var files = Files.list(folder.resolve("mirror"))) {
      Set<String> names =
          files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
      assertEquals(1 + state.current().files().size(), names.size(), what + ": " + names);
    }
  }
}
