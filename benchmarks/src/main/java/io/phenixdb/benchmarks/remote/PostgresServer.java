package io.phenixdb.benchmarks.remote;

import io.phenixdb.integrations.testing.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A new PostgreSQL server with default settings, as a peer in benchmarks. */
public final class PostgresServer {
  private PostgresServer() {}

  /** The running server, or null where PostgreSQL is not installed. */
  public static @Nullable DatabaseServer start(String... settings)
      throws IOException, InterruptedException {
    if (!TestPostgres.isInstalled()) {
      return null;
    }
    TestPostgres server = TestPostgres.startWithDefaults(settings);
    return new DatabaseServer("PostgreSQL", server.url("postgres"), server.port(), server);
  }

  /** The path of one of its programs, or null where it is not installed. */
  static @Nullable String program(String name) {
    return TestPostgres.program(name).map(Path::toString).orElse(null);
  }
}
