package io.phenixdb.liquibase;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.integrations.testing.Placement;
import io.phenixdb.integrations.testing.TestDatabase;
import java.io.StringWriter;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import liquibase.Contexts;
import liquibase.LabelExpression;
import liquibase.Liquibase;
import liquibase.database.DatabaseFactory;
import liquibase.database.core.PostgresDatabase;
import liquibase.resource.ClassLoaderResourceAccessor;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotControl;
import liquibase.snapshot.SnapshotGeneratorFactory;
import liquibase.structure.core.Column;
import liquibase.structure.core.ForeignKey;
import liquibase.structure.core.Index;
import liquibase.structure.core.Sequence;
import liquibase.structure.core.Table;
import liquibase.structure.core.View;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Liquibase with its own support for PostgreSQL, on a plain URL. */
@Timeout(120)
class ChangelogTest {
  @BeforeAll
  static void configure() {
    System.setProperty("liquibase.analytics.enabled", "false");
    System.setProperty("liquibase.changelogLockPollRate", "1");
  }

  private static Liquibase liquibase(TestDatabase database) throws Exception {
    return new Liquibase(
        "db/changelog.xml",
        new ClassLoaderResourceAccessor(),
        DatabaseFactory.getInstance()
            .openDatabase(database.url(), null, null, null, new ClassLoaderResourceAccessor()));
  }

  @ParameterizedTest
  @EnumSource
  void changesRunOnceAndBack(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        Liquibase liquibase = liquibase(database)) {
      assertEquals(PostgresDatabase.class, liquibase.getDatabase().getClass());
      liquibase.update(new Contexts());
      assertEquals(List.of("Waves|It's Woolf"), database.query("SELECT * FROM titles"));
      assertEquals(
          List.of("100|10|1|t|4.50"),
          database.query(
              "SELECT book.id, author, sheets, active, rating FROM book JOIN author a ON a.id = author"));
      assertTrue(liquibase.listUnrunChangeSets(new Contexts(), new LabelExpression()).isEmpty());
      liquibase.update(new Contexts());
      assertEquals(List.of("3"), database.query("SELECT COUNT(*) FROM databasechangelog"));
      liquibase.rollback(2, "");
      assertEquals(List.of("1"), database.query("SELECT COUNT(*) FROM databasechangelog"));
      liquibase.update(new Contexts());
      StringWriter sql = new StringWriter();
      liquibase.update(new Contexts(), sql);
      liquibase.dropAll();
      assertEquals(
          List.of(),
          database.query(
              "SELECT table_name FROM information_schema.tables WHERE table_schema = 'main'"
                  + " AND table_name NOT LIKE 'databasechangelog%'"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void snapshotsHoldWhatIsThere(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        Liquibase liquibase = liquibase(database)) {
      liquibase.update(new Contexts());
      DatabaseSnapshot snapshot =
          SnapshotGeneratorFactory.getInstance()
              .createSnapshot(
                  liquibase.getDatabase().getDefaultSchema(),
                  liquibase.getDatabase(),
                  new SnapshotControl(liquibase.getDatabase()));
      assertEquals(4, snapshot.get(Table.class).size(), "with those of Liquibase");
      assertEquals(1, snapshot.get(View.class).size());
      assertEquals(1, snapshot.get(Sequence.class).size());
      assertEquals(1, snapshot.get(ForeignKey.class).size());
      assertTrue(
          snapshot.get(Index.class).stream().anyMatch(i -> i.getName().equals("book_title")));
      Table author =
          snapshot.get(Table.class).stream()
              .filter(t -> t.getName().equals("author"))
              .findFirst()
              .orElseThrow();
      assertEquals("author_key", author.getPrimaryKey().getName());
      assertTrue(author.getColumn("id").isAutoIncrement());
      Column name = author.getColumn("name");
      assertEquals(80, name.getType().getColumnSize());
      assertEquals(false, name.isNullable());
    }
  }

  @ParameterizedTest
  @EnumSource
  void fourProgramsThatStartTogetherApplyEachChangeOnce(Placement placement) throws Exception {
    try (TestDatabase database = placement.open();
        var threads = Executors.newFixedThreadPool(4)) {
      // As on PostgreSQL, programs cannot share the creation of Liquibase's own tables.
      try (Liquibase first = liquibase(database)) {
        first.checkLiquibaseTables(false, null, new Contexts(), new LabelExpression());
      }
      Callable<Void> program =
          () -> {
            new SeparateProgram().update(database.url());
            return null;
          };
      for (Future<Void> ended : threads.invokeAll(Collections.nCopies(4, program))) {
        ended.get();
      }
      assertEquals(List.of("3"), database.query("SELECT COUNT(*) FROM databasechangelog"));
      assertEquals(List.of("Waves|It's Woolf"), database.query("SELECT * FROM titles"));
    }
  }
}
