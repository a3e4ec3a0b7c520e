package io.phenixdb.sqltests.jdbc;

import static java.sql.Statement.EXECUTE_FAILED;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import java.time.Duration;
import java.time.Period;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.rowset.serial.SerialBlob;
import javax.sql.rowset.serial.SerialClob;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Result;
import javax.xml.transform.Source;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMResult;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.sax.SAXResult;
import javax.xml.transform.sax.SAXSource;
import javax.xml.transform.stax.StAXResult;
import javax.xml.transform.stax.StAXSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.transform.stream.StreamSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;
import org.postgresql.geometric.PGbox;
import org.postgresql.largeobject.LargeObjectManager;
import org.postgresql.util.PGobject;

/** What programs for PostgreSQL's driver rely on, with {@code compatibility=postgresql}. */
class PostgresHabitsTest extends BothUrls {
  private static Connection compatible(String url, String... more) throws SQLException {
    boolean remote = url.contains("//");
    return connect(
        url
            + (remote ? "?" : ";")
            + Stream.concat(Stream.of("compatibility=postgresql"), Stream.of(more))
                .collect(Collectors.joining(remote ? "&" : ";")));
  }

  private static ResultSet first(Connection connection, String sql) throws SQLException {
    ResultSet rows = connection.createStatement().executeQuery(sql);
    assertTrue(rows.next());
    return rows;
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aParameterBesideAnIntervalMayHaveMonthsAndDays(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      run(connection, "CREATE TABLE stay (a timestamp, b timestamp, y interval year to month)");
      run(connection, "INSERT INTO stay VALUES ('2026-01-01', '2026-03-01', '1 year')");
      for (String condition : List.of("b - a > ?", "? < y", "coalesce(?, b - a) < y")) {
        PreparedStatement query =
            connection.prepareStatement("SELECT 1 FROM stay WHERE " + condition);
        for (Object value : List.of("1 mon 2 days", Duration.ofDays(3), Period.ofMonths(1))) {
          query.setObject(1, value, Types.OTHER);
          assertTrue(query.executeQuery().next(), condition + " with " + value);
        }
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void oidColumnsHoldLargeObjects(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      run(connection, "CREATE TABLE letter (scan oid, body oid, copy text)");
      query(connection, "SELECT 'lo_get(1)'");
      assertEquals(
          List.of(), query(connection, "SELECT 1 FROM pg_namespace WHERE nspname = 'phenix_lo'"));
      connection.setAutoCommit(false);
      PreparedStatement insert = connection.prepareStatement("INSERT INTO letter VALUES (?, ?, ?)");
      insert.setBlob(1, new SerialBlob(new byte[] {9}));
      connection.rollback();
      insert.setBlob(1, new ByteArrayInputStream(new byte[] {1, 2}));
      insert.setClob(2, new SerialClob("grüß".toCharArray()));
      insert.setClob(3, new StringReader("plain"));
      insert.executeUpdate();
      ResultSet row = first(connection, "SELECT *, NULL::oid FROM letter");
      assertEquals("grüß", row.getClob(2).getSubString(1, 9));
      assertEquals("plain", row.getClob(3).getSubString(1, 9));
      assertNull(row.getBlob(4));
      row.getObject(1, Blob.class).setBytes(4, new byte[] {4});
      connection.setAutoCommit(true);

      query(connection, "SELECT lo_put(scan, 5, '\\x06') FROM letter");
      assertEquals(
          List.of("\\x010200040006|\\x0200|4"),
          query(
              connection,
              "SELECT lo_get(scan), lo_get(scan, 1, 2), length(lo_get(body), 'UTF8') FROM letter"));
      assertEquals(List.of("1"), query(connection, "SELECT lo_unlink(scan) FROM letter"));
      assertState("42704", () -> first(connection, "SELECT scan FROM letter").getBlob(1));
      assertEquals(List.of("1"), query(connection, "SELECT count(*) FROM phenix_lo.object"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void xmlIsWrittenAndReadInEveryForm(String url) throws Exception {
    Transformer copy = TransformerFactory.newDefaultInstance().newTransformer();
    copy.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
    Map<Class<? extends Result>, Class<? extends Source>> forms =
        Map.of(
            DOMResult.class, DOMSource.class,
            SAXResult.class, SAXSource.class,
            StAXResult.class, StAXSource.class,
            StreamResult.class, StreamSource.class);
    try (Connection connection = compatible(url)) {
      PreparedStatement select = connection.prepareStatement("SELECT (xpath('/a/b', ?))[1]");
      for (var form : forms.entrySet()) {
        SQLXML xml = connection.createSQLXML();
        copy.transform(
            new StreamSource(new StringReader("<a><b>é</b></a>")), xml.setResult(form.getKey()));
        assertState("55000", () -> xml.setString("again"));
        select.setSQLXML(1, xml);
        ResultSet row = select.executeQuery();
        assertTrue(row.next());
        StringWriter text = new StringWriter();
        copy.transform(
            ((SQLXML) row.getObject(1)).getSource(form.getValue()), new StreamResult(text));
        assertEquals("<b>é</b>", text.toString());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void xmlReadsNoFilesAndBoundsItsEntities(String url, @TempDir Path folder) throws Exception {
    URI secret = Files.writeString(folder.resolve("secret"), "secret").toUri();
    String external =
        "'<!DOCTYPE a SYSTEM \"%1$s\" [<!ENTITY e SYSTEM \"%1$s\">]><a>&e;</a>'".formatted(secret);
    String entities =
        IntStream.range(0, 9)
            .mapToObj(i -> "<!ENTITY e%d \"%s\">".formatted(i, ("&e" + (i + 1) + ";").repeat(10)))
            .collect(Collectors.joining("", "'<!DOCTYPE a [<!ENTITY e9 \"x\">", "]><a>&e0;</a>'"));
    try (Connection connection = compatible(url)) {
      assertEquals(
          List.of("{<a/>}"), query(connection, "SELECT xpath('/a', " + external + ")::text"));
      SQLXML stored = first(connection, "SELECT " + external + "::xml").getSQLXML(1);
      assertState("2200M", () -> stored.getSource(DOMSource.class));
      assertState("2200N", () -> query(connection, "SELECT " + entities + "::xml"));
      assertState(
          "2200N",
          () -> query(connection, "SELECT (repeat('<a>', 9999) || repeat('</a>', 9999))::xml"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aFailedBatchNamesItsConstraintAndCountsNothingAsDone(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      run(connection, "CREATE TABLE seat (id int CONSTRAINT taken PRIMARY KEY)");
      Statement batch = connection.createStatement();
      for (int id : new int[] {1, 1, 2}) {
        batch.addBatch("INSERT INTO seat VALUES (" + id + ")");
      }
      BatchUpdateException failure =
          assertState("23505", BatchUpdateException.class, batch::executeBatch);
      assertArrayEquals(
          new int[] {EXECUTE_FAILED, EXECUTE_FAILED, EXECUTE_FAILED}, failure.getUpdateCounts());
      assertEquals(
          "ERROR: duplicate key value violates unique constraint \"taken\"",
          failure.getNextException().getMessage().lines().findFirst().orElseThrow());
      batch.addBatch("SELECT set_config('app.seat', '7', false)");
      batch.addBatch("INSERT INTO seat VALUES (current_setting('app.seat')::int)");
      assertArrayEquals(new int[] {0, 1}, batch.executeBatch());
      batch.executeUpdate("DELETE FROM seat", new String[] {"id"});
      assertEquals(List.of("7"), rows(batch.getGeneratedKeys()));
      PreparedStatement returning =
          connection.prepareStatement("INSERT INTO seat VALUES (8) RETURNING id");
      returning.addBatch();
      assertArrayEquals(new int[] {1}, returning.executeBatch());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aStatementTimeoutEndsAWaitForTheSameThread(String url) throws SQLException {
    try (Connection holder = compatible(url);
        Connection writer = compatible(url)) {
      run(holder, "CREATE TABLE door (id int PRIMARY KEY, n int); INSERT INTO door VALUES (1, 0)");
      holder.setAutoCommit(false);
      query(holder, "SELECT * FROM door FOR SHARE");
      writer.setAutoCommit(false);
      run(writer, "SET statement_timeout = 500");
      assertState("57014", () -> run(writer, "UPDATE door SET n = 1"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void settingsReadAsInPostgres(String url) throws SQLException {
    try (Connection connection = compatible(url, "currentSchema=shop,public")) {
      run(connection, "CREATE SCHEMA shop");
      assertEquals(
          List.of("{shop,public}"), query(connection, "SELECT current_schemas(false)::text"));
      for (String both : List.of("0|0", "1500|1500ms", "90000|90s", "120000|2min", "86400000|1d")) {
        run(connection, "SET lock_timeout = " + both.substring(0, both.indexOf('|')));
        assertEquals(
            List.of(both),
            query(
                connection,
                "SELECT setting, current_setting(name) FROM pg_settings WHERE name = 'lock_timeout'"));
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aForwardOnlyResultKnowsItsLastRow(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      Statement select = connection.createStatement();
      select.setFetchSize(2);
      ResultSet rows = select.executeQuery("SELECT nullif(n, 2) FROM generate_series(1, 4) n");
      assertEquals(2, rows.getFetchSize());
      List<String> seen = new ArrayList<>();
      while (!rows.isLast() && rows.next()) {
        seen.add(rows.isLast() + " " + rows.getInt(1) + " " + rows.wasNull());
      }
      assertEquals(List.of("false 1 false", "false 0 true", "false 3 false", "true 4 false"), seen);
      assertFalse(rows.next());
      assertFalse(rows.isLast());
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aResultIsUpdatableByAUniqueKeyAndShowsItsInserts(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      run(
          connection,
          "CREATE TABLE badge (id serial UNIQUE, name text UNIQUE, part int NOT NULL DEFAULT 0)");
      run(connection, "CREATE UNIQUE INDEX ON badge (part) WHERE id > 9");
      run(connection, "CREATE UNIQUE INDEX ON badge (part, lower(name))");
      Statement select =
          connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE, ResultSet.CONCUR_UPDATABLE);
      assertEquals(
          ResultSet.CONCUR_READ_ONLY,
          select.executeQuery("SELECT name, part FROM badge").getConcurrency());
      ResultSet rows = select.executeQuery("SELECT id, name FROM badge");
      rows.moveToInsertRow();
      rows.insertRow();
      assertTrue(rows.first());
      rows.updateString(2, "gold");
      rows.updateRow();
      assertEquals(List.of("1|gold"), query(connection, "SELECT id, name FROM badge"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void valuesHaveTheFormsOfPostgres(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      PreparedStatement select =
          connection.prepareStatement(
              "SELECT ? || ARRAY['b'] || ?, -1234.5::numeric * 1::money, ?::box[]");
      select.setString(1, "a");
      select.setString(2, "{c,d}");
      select.setArray(3, connection.createArrayOf("box", new String[] {"0,0,1,1", "2,2,3,3"}));
      ResultSet row = select.executeQuery();
      assertTrue(row.next());
      assertEquals("{a,b,c,d}", row.getString(1));
      assertEquals(-1234.5, row.getObject(2));
      assertEquals("{(1,1),(0,0);(3,3),(2,2)}", row.getString(3));
      assertEquals(new PGbox(2, 2, 3, 3), ((Object[]) row.getArray(3).getArray())[1]);
      assertState("0A000", () -> query(connection, "SELECT box '0,0,1,4' = box '0,0,2,2'"));
    }
  }

  @Test
  void severalTransactionsMayWriteTheFirstLargeObject(@TempDir Path folder) throws Exception {
    String url = "jdbc:phenix:" + folder;
    int writers = 4;
    CyclicBarrier start = new CyclicBarrier(writers);
    Callable<Integer> writer =
        () -> {
          try (Connection connection = compatible(url)) {
            connection.setAutoCommit(false);
            PreparedStatement insert = connection.prepareStatement("INSERT INTO photo VALUES (?)");
            start.await();
            insert.setBlob(1, new SerialBlob(new byte[] {7}));
            int count = insert.executeUpdate();
            connection.commit();
            return count;
          }
        };
    try (Connection connection = compatible(url);
        ExecutorService threads = Executors.newFixedThreadPool(writers)) {
      run(connection, "CREATE TABLE photo (image oid)");
      for (Future<Integer> count : threads.invokeAll(Collections.nCopies(writers, writer))) {
        assertEquals(1, count.get());
      }
    }
    try (Connection reopened = compatible(url)) {
      assertEquals(
          Collections.nCopies(writers, "\\x07"),
          query(reopened, "SELECT lo_get(image) FROM photo"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void lockTableMayBeginATransaction(String url) throws SQLException {
    try (Connection compatible = compatible(url);
        Connection plain = connect(url)) {
      run(plain, "CREATE TABLE gate (id int)");
      for (Connection holder : List.of(compatible, plain)) {
        assertState("25P01", () -> run(holder, "LOCK TABLE gate"));
        holder.setAutoCommit(false);
        run(holder, "LOCK TABLE gate");
        assertEquals(
            List.of("AccessExclusiveLock"),
            query(holder, "SELECT mode FROM pg_locks WHERE relation = 'gate'::regclass"));
        holder.commit();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void alterDatabaseSetsTheDefaultsOfLaterSessions(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      String alter = "ALTER DATABASE \"" + connection.getCatalog() + "\" ";
      run(connection, alter + "SET default_transaction_isolation = 'repeatable read'");
      try (Connection later = compatible(url)) {
        assertEquals(
            Connection.TRANSACTION_REPEATABLE_READ,
            later.getMetaData().getDefaultTransactionIsolation());
      }
      run(connection, alter + "RESET default_transaction_isolation");
      try (Connection later = compatible(url)) {
        assertEquals(Connection.TRANSACTION_READ_COMMITTED, later.getTransactionIsolation());
      }
      run(connection, alter + "SET lock_timeout = '9min'");
      assertEquals("0", first(connection, "SHOW lock_timeout").getString(1));
      try (Connection later = compatible(url)) {
        run(connection, alter + "RESET lock_timeout");
        run(later, "RESET ALL");
        assertEquals("9min", first(later, "SHOW lock_timeout").getString(1));
        run(connection, "ALTER SYSTEM SET lock_timeout = '2min'");
        assertEquals("2min", first(later, "SHOW lock_timeout").getString(1));
        run(connection, "ALTER SYSTEM RESET lock_timeout");
        assertEquals("0", first(later, "SHOW lock_timeout").getString(1));
      }
      assertState("0A000", () -> run(connection, alter + "SET search_path = other"));
      assertState("0A000", () -> run(connection, "ALTER DATABASE elsewhere SET work_mem = '1MB'"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aReleasedSavepointAbortsNoTransaction(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      connection.setAutoCommit(false);
      Savepoint savepoint = connection.setSavepoint();
      connection.releaseSavepoint(savepoint);
      assertState("3B001", () -> connection.rollback(savepoint));
      assertEquals(List.of("1"), query(connection, "SELECT 1"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theResultSetOfAnArrayScrolls(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      ResultSet elements =
          first(connection, "SELECT ARRAY[7, 8, 9]").getArray(1).getResultSet(2, 2);
      assertTrue(elements.last());
      assertTrue(elements.previous());
      assertEquals(8, elements.getInt(2));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theRowsOfAReturnedCursorOutlastTheCommit(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      run(
          connection,
          "CREATE FUNCTION opened(OUT c refcursor) LANGUAGE plpgsql AS 'BEGIN OPEN c FOR SELECT 5; END'");
      connection.setAutoCommit(false);
      CallableStatement call = connection.prepareCall("{? = call opened()}");
      call.registerOutParameter(1, Types.REF_CURSOR);
      call.execute();
      connection.commit();
      ResultSet rows = (ResultSet) call.getObject(1);
      assertTrue(rows.next());
      assertEquals(5, rows.getInt(1));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void headlinesGrowFromTheShortestMatch(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      String call =
          "SELECT ts_headline('A fox ran off. Later the hound found the fox in a hollow tree near town.', to_tsquery('fox & hound'), '%s')";
      assertEquals(
          List.of("<b>hound</b> found the <b>fox</b> in a hollow"),
          query(
              connection, call.replace("%s", "MinWords=5, MaxWords=7").replace("A fox", "A cat")));
      assertEquals(
          List.of("<b>fox</b> ... <b>hound</b> found"),
          query(connection, call.replace("%s", "MinWords=1, MaxWords=3, MaxFragments=2")));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void rareValuesHavePostgresTexts(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      assertEquals(
          List.of("A 2562047788:00:00 regclass 3"),
          query(
              connection,
              "SELECT concat_ws(' ', '\\101'::\"char\", INTERVAL '2562047788 hours', pg_typeof('pg_class'::regclass), {fn LENGTH('abc ')})"));
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void parametersThatPostgresRefusesAreRefused(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      PreparedStatement select = connection.prepareStatement("SELECT ?");
      assertState("22021", () -> select.setString(1, "a\0"));
      assertState("22023", () -> select.setBinaryStream(1, InputStream.nullInputStream(), -1));
    }
  }

  @Test
  void theRowsOfATableInAColumnSurviveARestart(@TempDir Path folder) throws SQLException {
    try (Connection connection = compatible("jdbc:phenix:" + folder)) {
      run(
          connection,
          "CREATE TABLE audit (id int); CREATE TABLE item (id int); ALTER TABLE audit ADD was item; INSERT INTO audit VALUES (1, ROW(2))");
      run(connection, "CHECKPOINT");
      run(connection, "ALTER TABLE item ADD name text");
    }
    try (Connection reopened = compatible("jdbc:phenix:" + folder)) {
      assertEquals(List.of("(2,)"), query(reopened, "SELECT was FROM audit"));
    }
  }

  /** A value class as an application registers it. */
  public static final class Document extends PGobject {
    private static final long serialVersionUID = 1;
  }

  @ParameterizedTest
  @MethodSource("urls")
  void theConnectionWrapsAPgConnection(String url) throws SQLException {
    try (Connection connection = compatible(url);
        Connection plain = connect(url)) {
      assertTrue(plain.isWrapperFor(PGConnection.class));
      PGConnection extensions = connection.unwrap(PGConnection.class);
      extensions.addDataType("jsonb", Document.class);
      ResultSet row =
          connection.createStatement().executeQuery("SELECT '[1]'::jsonb, pg_backend_pid()");
      assertTrue(row.next());
      assertEquals("[1]", ((Document) row.getObject(1)).getValue());
      assertEquals(row.getInt(2), extensions.getBackendPID());
      LargeObjectManager largeObjects = extensions.getLargeObjectAPI();
      assertState("0A000", largeObjects::createLO);
      assertState("0A000", extensions::getCopyAPI);
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aParameterNamesASequence(String url) throws SQLException {
    try (Connection connection = compatible(url)) {
      run(connection, "CREATE SEQUENCE low; CREATE SEQUENCE high START 100");
      PreparedStatement next = connection.prepareStatement("SELECT nextval(?)");
      next.setString(1, "low");
      assertEquals(List.of("1"), rows(next.executeQuery()));
      next.setString(1, "high");
      assertEquals(List.of("100"), rows(next.executeQuery()));
      assertEquals(
          1,
          rows(connection.getMetaData().getTables("", "", "high", new String[] {"SEQUENCE"}))
              .size());
    }
  }
}
