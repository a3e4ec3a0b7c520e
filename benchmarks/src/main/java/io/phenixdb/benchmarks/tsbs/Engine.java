package io.phenixdb.benchmarks.tsbs;

import static io.phenixdb.benchmarks.engine.SqlEngine.execute;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;

/** A database in the comparison: how it stores the tables, and how it spells a time bucket. */
enum Engine {
  PHENIX("PhenixDB", "time_bucket('$1 $2', $3)"),
  DUCKDB("DuckDB", "time_bucket(INTERVAL '$1 $2', $3)"),
  QUESTDB("QuestDB", "timestamp_floor('$1${initial}', $3)"),
  POSTGRES("PostgreSQL", "date_bin('$1 $2', $3, TIMESTAMP '2000-01-01')");

  /** A table of series, with the columns that follow its time and its series. */
  record Table(String name, String series, String values) {}

  static final List<Table> TABLES =
      List.of(
          new Table(
              "cpu",
              "hostname",
              Fleet.METRICS.stream().map(name -> name + " INT").collect(Collectors.joining(", "))),
          new Table(
              "readings",
              "name",
              "latitude FLOAT8, longitude FLOAT8, elevation FLOAT8, velocity FLOAT8, heading FLOAT8,"
                  + " grade FLOAT8, fuel_consumption FLOAT8"),
          new Table("diagnostics", "name", "fuel_state FLOAT8, current_load FLOAT8, status INT"));

  private static final String TRUCKS =
      "name TEXT, fleet TEXT, driver TEXT, model TEXT, load_capacity FLOAT8, nominal_consumption FLOAT8";

  private final String title;
  private final String bucket;

  Engine(String title, String bucket) {
    this.title = title;
    this.bucket = bucket;
  }

  String title() {
    return title;
  }

  /** A query with this engine's function in the place of each {@code bucket(10 minute, time)}. */
  String spelled(String query) {
    return query
        .replaceAll("bucket\\((\\d+) (\\w+), ([\\w.]+)\\)", bucket.replace("${initial}", "<$2>"))
        .replaceAll("<(m|h|d)(inute|our|ay)>", "$1");
  }

  /**
   * Creates and fills the tables.
   *
   * @param files has the CSV files. DuckDB adds Parquet files, from which QuestDB loads.
   */
  void load(Connection connection, Path files) throws SQLException, IOException {
    load(connection, files, "trucks", TRUCKS, "");
    for (Table table : TABLES) {
      String columns = "time TIMESTAMP, " + table.series() + " TEXT, " + table.values();
      load(connection, files, table.name(), columns, table.series());
    }
  }

  private void load(Connection connection, Path files, String table, String columns, String series)
      throws SQLException, IOException {
    String create = "CREATE TABLE " + table + " (" + columns + ")";
    Path csv = files.resolve(table + ".csv");
    switch (this) {
      case DUCKDB ->
          execute(
              connection,
              create,
              "COPY " + table + " FROM '" + csv + "' (HEADER false)",
              "COPY " + table + " TO '" + files.resolve(table + ".parquet") + "'",
              "CHECKPOINT");
      case QUESTDB ->
          execute(
              connection,
              create
                      .replace("FLOAT8", "DOUBLE")
                      .replace("TEXT", series.isEmpty() ? "SYMBOL" : "SYMBOL CAPACITY 8192 INDEX")
                  + (series.isEmpty() ? "" : " TIMESTAMP(time) PARTITION BY DAY BYPASS WAL"),
              "INSERT INTO " + table + " SELECT * FROM read_parquet('" + table + ".parquet')");
      case PHENIX, POSTGRES -> {
        execute(connection, create);
        try (InputStream in = Files.newInputStream(csv)) {
          connection
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn("COPY " + table + " FROM STDIN (FORMAT csv)", in);
        }
        String key = series.isEmpty() ? "name" : series + ", time";
        execute(connection, "ALTER TABLE " + table + " ADD PRIMARY KEY (" + key + ")");
        if (this == POSTGRES && !series.isEmpty()) {
          execute(connection, "CREATE INDEX ON " + table + " (time)");
        }
        execute(connection, (this == POSTGRES ? "VACUUM " : "") + "ANALYZE " + table, "CHECKPOINT");
      }
    }
  }
}
