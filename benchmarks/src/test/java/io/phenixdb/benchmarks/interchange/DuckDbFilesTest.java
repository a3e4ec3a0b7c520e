package io.phenixdb.benchmarks.interchange;

import static io.phenixdb.benchmarks.interchange.ParquetInterchangeTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Partitioned folders and VARIANT columns are read as DuckDB reads them. */
@Tag("long")
class DuckDbFilesTest {
  @TempDir private Path folder;
  private Statement ours;
  private Statement theirs;

  @BeforeEach
  void connect() throws SQLException {
    ours = DriverManager.getConnection("jdbc:phenix:mem:").createStatement();
    theirs = DriverManager.getConnection("jdbc:duckdb:").createStatement();
  }

  @AfterEach
  void close() throws SQLException {
    ours.getConnection().close();
    theirs.getConnection().close();
  }

  private static List<String> columns(Statement statement, String sql) throws SQLException {
    List<String> columns = new ArrayList<>();
    try (ResultSet result = statement.executeQuery(sql)) {
      for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
        columns.add(
            result.getMetaData().getColumnLabel(i) + " " + result.getMetaData().getColumnType(i));
      }
    }
    return columns;
  }

  private void assertReadAlike(String files) throws SQLException {
    String all = "SELECT * FROM " + files;
    List<String> columns = columns(theirs, all);
    assertEquals(columns, columns(ours, all));
    for (String column : columns) {
      String values =
          "SELECT CAST(%s AS VARCHAR) FROM %s ORDER BY id + 0"
              .formatted(column.split(" ", 2)[0], files);
      assertEquals(rows(theirs, values), rows(ours, values), column);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"parquet", "csv"})
  void theFoldersThatDuckDbWritesGiveColumns(String format) throws SQLException {
    theirs.execute(
        """
        COPY (SELECT i AS id, 2020 + i %% 2 AS y, ['a/b c', 'x=1+2%%', NULL, 'é'][1 + i %% 4] AS city,
          DATE '2024-02-28' + CAST(i %% 3 AS INT) AS d FROM range(12) AS s(i))
        TO '%s/t' (FORMAT %s, PARTITION_BY (y, city, d))\
        """
            .formatted(folder, format));
    String files = "read_%s('%s/t/**/*.%s'".formatted(format, folder, format);
    assertReadAlike(files + ")");
    assertReadAlike(files + ", filename = true)");
    assertReadAlike(files + ", hive_partitioning = false)");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "k=1,k=-2",
        "k=2024-01-01 10:00:00,k=2024-01-02 00:00:00",
        "k=01,k=12",
        "k=1,k=x",
        "k=1.5,k=2.5",
        "k=true,k=false",
        "k=1,k=NULL",
        "k=__HIVE_DEFAULT_PARTITION__,k=2024-01-31",
        "k=2024-02-30,k=2024-02-01",
        "k=,k=1",
        "k=2024-01-01 10%3A00%3A00,k=2024-01-02 00%3A00%3A00",
        "k=99999999999999999999,k=1",
        "k=a+b,k=a%20b",
        "k=1,other=2",
        "k=1,plain",
        "b=1/a=2,a=3/b=4",
        "k=1/k=2,k=3/k=4"
      })
  void foldersOfOtherWritersGiveTheSameColumns(String names) throws Exception {
    write(names.split(",", -1));
    assertReadAlike("read_parquet('" + folder + "/**/*.parquet')");
  }

  private void write(String... folders) throws IOException, SQLException {
    for (int i = 0; i < folders.length; i++) {
      Path inner = Files.createDirectories(folder.resolve(folders[i]));
      theirs.execute("COPY (SELECT " + i + " AS id) TO '" + inner + "/a.parquet'");
    }
  }

  @Test
  void copyFillsColumnsFromFoldersAndKeysThatDifferCanBeRefused() throws Exception {
    write("month=01/other=a", "month=12/other=b", "plain");
    ours.execute("CREATE TABLE t (id INT, month SMALLINT)");
    ours.execute("COPY t FROM '" + folder + "/month*/*/*.parquet'");
    assertEquals(List.of("0|1|", "1|12|"), rows(ours, "SELECT * FROM t ORDER BY id"));
    String all =
        "SELECT * FROM read_parquet('" + folder + "/**.parquet', hive_partitioning = true)";
    assertEquals("22P04", assertThrows(SQLException.class, () -> rows(ours, all)).getSQLState());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "34",
        "'34'",
        "{'a': i, 'b': [1, 2], 'c': {'d': NULL}}",
        "[[1.5], [], NULL]",
        "i = 1",
        "CASE i WHEN 0 THEN 1::VARIANT WHEN 1 THEN {'a': 'x'}::VARIANT ELSE [i]::VARIANT END"
      })
  void aVariantIsItsJsonValue(String value) throws Exception {
    String file = "'" + folder + "/v.parquet'";
    theirs.execute("COPY (SELECT i, (" + value + ")::VARIANT AS v FROM range(3) s(i)) TO " + file);
    String all = "SELECT CAST(CAST(v AS JSON) AS VARCHAR) FROM " + file + " ORDER BY i";
    ObjectMapper json = new ObjectMapper();
    assertEquals(
        json.readTree(rows(theirs, all).toString().replace("|", "")),
        json.readTree(rows(ours, all).toString().replace("|", "")));
  }
}
