package io.phenixdb.migration;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestMariaDb;
import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The products that can be migrated. */
enum SourceKind {
  POSTGRES,
  MYSQL,
  MARIADB,
  SQLITE,
  H2;

  /** A running source. {@code url} gives the URL of a database by its name. */
  record Server(UnaryOperator<String> url, AutoCloseable process) implements AutoCloseable {
    @Override
    public void close() throws Exception {
      process.close();
    }
  }

  /** The kinds that the property {@code phenix.migration.sources} lists, or else these. */
  static Stream<SourceKind> chosen(SourceKind... otherwise) {
    String list = System.getProperty("phenix.migration.sources");
    return list == null
        ? Stream.of(otherwise)
        : Stream.of(list.toUpperCase(Locale.ROOT).split(",")).map(SourceKind::valueOf);
  }

  boolean isMySql() {
    return this == MYSQL || this == MARIADB;
  }

  boolean hasLog() {
    return this == POSTGRES || isMySql();
  }

  /** The database that exists from the start. */
  String firstDatabase() {
    return isMySql() ? "mysql" : "postgres";
  }

  Server start(Path folder, String... mySqlOptions) throws Exception {
    if (this == POSTGRES) {
      assumeTrue(TestPostgres.version18().isPresent(), "PHENIX_POSTGRES_18_BIN is not set");
      TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow());
      return new Server(server::url, server);
    }
    if (isMySql()) {
      assumeTrue(
          this == MYSQL ? TestMariaDb.mySql().isPresent() : TestMariaDb.isInstalled(),
          this + " is not installed");
      TestMariaDb server =
          this == MYSQL ? TestMariaDb.startMySql(mySqlOptions) : TestMariaDb.start(mySqlOptions);
      return new Server(server::url, server);
    }
    return new Server(
        name -> "jdbc:" + name().toLowerCase(Locale.ROOT) + ":" + folder.resolve(name), () -> {});
  }
}
