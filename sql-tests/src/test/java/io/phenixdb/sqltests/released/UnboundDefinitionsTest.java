package io.phenixdb.sqltests.released;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Definitions without bindings, as earlier releases store them. */
class UnboundDefinitionsTest {
  @TempDir Path folder;

  @BeforeEach
  void storeViewsWithoutBindings() throws SQLException {
    run(
        "",
        "CREATE SCHEMA shop",
        "CREATE TABLE shop.item (n INT)",
        "INSERT INTO shop.item VALUES (1)",
        "CREATE FUNCTION shop.reverse(TEXT) RETURNS TEXT RETURN 'own'",
        "CREATE FUNCTION shop.kind(BIGINT) RETURNS TEXT RETURN 'wide'");
    try (StorageEngine engine = DatabaseFiles.open(DatabaseOptions.at(folder).storage());
        Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      Map.of(
              "plain",
              "SELECT kind(n) FROM item",
              "grouped",
              "SELECT sum(n) OVER (ORDER BY n ROWS 1099511627776 PRECEDING) FROM (VALUES (1), (2), (2)) AS t (n)",
              "released",
              """
              SELECT concat_ws('/', reverse('ab'), JSON_VALUE('[true]', '$[0]'), JSON_VALUE('[1e2]', '$[0]' ERROR ON ERROR),
                JSON_QUERY('{"z":1,  "b":2}', '$'), JSON_QUERY('[1,2]', '$[*]' RETURNING VARCHAR(9) WITH WRAPPER),
                to_date('Mon 03-05', 'Dy MM-DD'), to_date('2026', 'YYYY'), system_user)\
              """,
              "typed",
              """
              SELECT concat_ws('/', ARRAY['a'] || 'b', 'c' || ARRAY['d'], 3 * '1.5', '0.5' + 1,
                TIME '12:00' - '1 hour', 1::smallint | '70000', '10.0.0.0/8'::cidr - '1',
                point('(0,0),(2,2)'), int4multirange('[1,2)'), pg_typeof(round(1.5::real)),
                pg_typeof(4::smallint >> 1), TIME '01:00' + '02:00+00'::timetz,
                pg_typeof(array_append(ARRAY[1], 2::real)), pg_typeof(ARRAY[2::real] || 1),
                nullif('a'::char(3), 'b'::varchar(2)))\
              """,
              "broken",
              "SELECT gone(1)",
              "dialect",
              "SELECT CAST(CAST(n AS DOUBLE) AS TEXT) FROM item",
              "zoned",
              "SELECT CAST(CAST('2026-06-01' AS TIMESTAMPTZ) AS TEXT)")
          .forEach((name, sql) ->
              transaction.change(
                  new CatalogChange.CreateView(
                      new ViewDefinition(
                          transaction.newObjectId(),
                          new QualifiedName("shop", name),
                          sql,
                          List.of("v")),
                      false)));
      transaction.change(new CatalogChange.SetMigration(1));
      transaction.commit();
    }
  }

  @Test
  void aFrameOfGroupsIsReadFromItsOldSpelling() throws SQLException {
    assertEquals(List.of("1", "4", "4"), run("", "SELECT v FROM shop.grouped ORDER BY v"));
  }

  @Test
  void callsKeepTheValuesThatTheyHad() throws SQLException {
    assertEquals(
        List.of("own/true/1e2/{\"z\":1,  \"b\":2}/[1,2]/0001-03-05/2026-01-01/phenix"),
        run("", "SELECT v FROM shop.released"));
  }

  @Test
  void operandsAndResultsKeepTheTypesThatTheyHad() throws SQLException {
    assertEquals(
        List.of(
            "[a,b]/[c,d]/4.5/1.5/11:00:00/70001/9.255.255.255/8/(1,1)/{[1,2)}/real/integer/03:00:00"
                + "/double precision[]/double precision[]/a"),
        run("", "SELECT v FROM shop.typed"));
  }

  @Test
  void theFirstOpeningBindsThem() throws SQLException {
    assertEquals(
        List.of("wide"),
        run(
            "",
            "CREATE FUNCTION shop.kind(INT) RETURNS TEXT RETURN 'narrow'",
            "SELECT v FROM shop.plain"));
    assertEquals(
        "2BP01",
        assertThrows(SQLException.class, () -> run("", "DROP FUNCTION shop.kind(BIGINT)"))
            .getSQLState());
    assertEquals(
        List.of("wide"),
        run(
            "",
            "ALTER TABLE shop.item RENAME n TO m",
            "ALTER SCHEMA shop RENAME TO store",
            "SELECT v FROM store.plain"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ";readOnly=true"})
  void ambiguousOnesAnswerAsBeforeAndAreNamed(String options) throws SQLException {
    assertEquals(
        List.of("wide", "1.0", "2026-06-01 00:00:00+09"),
        run(
            options,
            "SELECT v FROM shop.plain",
            "SELECT v FROM shop.dialect",
            "SET TIME ZONE 'Asia/Tokyo'",
            "SELECT v FROM shop.zoned"));
    assertEquals(
        List.of("view shop.broken is invalid", "view shop.zoned is ambiguous"),
        run(options, "CHECK DATABASE").stream()
            .map(message -> message.replaceFirst("(:| \\().*", ""))
            .toList());
  }

  /** Opens the database and returns the last column of all results. */
  private List<String> run(String options, String... statements) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder + options);
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        if (statement.execute(sql)) {
          try (ResultSet rows = statement.getResultSet()) {
            while (rows.next()) {
              values.add(rows.getString(rows.getMetaData().getColumnCount()));
            }
          }
        }
      }
    }
    return values;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStoredOnlyStillIncludesPartitions(boolean bound) throws SQLException {
    run(
        "",
        "CREATE TABLE event (kind INT) PARTITION BY LIST (kind)",
        "CREATE TABLE event_1 PARTITION OF event FOR VALUES IN (1)",
        "INSERT INTO event VALUES (1)");
    try (StorageEngine engine = DatabaseFiles.open(DatabaseOptions.at(folder).storage());
        Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      long table = requireNonNull(engine.catalog().table(new QualifiedName("main", "event"))).id();
      ViewDefinition view =
          new ViewDefinition(
              transaction.newObjectId(),
              new QualifiedName("main", "early"),
              "SELECT event.kind FROM ONLY main.event",
              List.of("v"));
      transaction.change(new CatalogChange.CreateView(view, false));
      if (bound) {
        List<Reference> used = List.of(Reference.to(table), new Reference(table, "kind"));
        transaction.change(
            new CatalogChange.Bind(
                List.of(new Binding(view.id(), view.sql(), Dialect.STANDARD, used))));
      }
      transaction.change(new CatalogChange.SetMigration(1));
      transaction.commit();
    }
    assertEquals(
        List.of("1", "1", "0", "1"),
        run(
            "",
            "SELECT v FROM early",
            "CREATE VIEW recent AS SELECT kind FROM ONLY event",
            "ALTER TABLE event RENAME TO happening",
            "SELECT v FROM early",
            "SELECT count(*) FROM recent",
            "DELETE FROM early RETURNING v"));
  }

  @Test
  void aGeneratedColumnOfAnEarlierReleaseKeepsItsCommonScale() throws SQLException {
    run(
        "",
        "SET catalog_names = postgresql",
        "CREATE TABLE sale (price NUMERIC(8, 2), total NUMERIC GENERATED ALWAYS AS (coalesce(price, 0)) STORED)");
    try (StorageEngine engine = DatabaseFiles.open(DatabaseOptions.at(folder).storage());
        Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      TableDefinition table =
          requireNonNull(engine.catalog().table(new QualifiedName("main", "sale")));
      String sql = requireNonNull(table.columns().getLast().generationSql());
      List<Reference> used = List.of(Reference.to(table.id()), new Reference(table.id(), "price"));
      transaction.change(
          new CatalogChange.Bind(List.of(new Binding(table.id(), sql, Dialect.POSTGRESQL, used))));
      transaction.change(new CatalogChange.SetMigration(1));
      transaction.commit();
    }
    String insert = "INSERT INTO sale DEFAULT VALUES RETURNING CAST(total AS TEXT)";
    assertEquals(
        List.of("0.00", "0.00"),
        run(
            "",
            "SET catalog_names = postgresql",
            insert,
            "ALTER TABLE sale RENAME COLUMN price TO cost",
            insert));
  }

  @Test
  void aLaterBuiltInFunctionDoesNotReplaceABoundOne() throws SQLException {
    run(
        "",
        "CREATE FUNCTION area(n INT) RETURNS INT RETURN n * n",
        "SET search_path = ''",
        "CREATE VIEW main.mixed AS SELECT main.area(2) + area(box '0,0,1,3') AS v");
    try (StorageEngine engine = DatabaseFiles.open(DatabaseOptions.at(folder).storage());
        Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      long function = engine.catalog().overloads(new QualifiedName("main", "area")).getFirst().id();
      ViewDefinition view =
          new ViewDefinition(
              transaction.newObjectId(),
              new QualifiedName("main", "early"),
              "SELECT area(3)",
              List.of("v"));
      transaction.change(new CatalogChange.CreateView(view, false));
      transaction.change(
          new CatalogChange.Bind(
              List.of(
                  new Binding(
                      view.id(), view.sql(), Dialect.STANDARD, List.of(Reference.to(function))))));
      transaction.change(new CatalogChange.SetMigration(1));
      transaction.commit();
    }
    assertEquals(List.of("9", "7"), run("", "SELECT v FROM early", "SELECT v FROM mixed"));
  }
}
