package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test a new server whose console is open in a browser; skips it without Chromium. */
abstract class ServedConsole {
  @TempDir private static Path profile;
  static Browser browser;
  static ConsolePage page;

  @TempDir Path folder;
  Database database;
  PhenixServer server;

  @BeforeAll
  static void startBrowser() throws Exception {
    Optional<Path> program = Browser.find();
    assumeTrue(program.isPresent(), "there is no Chromium on the PATH");
    browser = new Browser(program.get(), profile);
    page = new ConsolePage(browser);
  }

  @AfterAll
  static void stopBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void openConsole() throws Exception {
    serve(ServerOptions.onLoopback(0));
    browser.look(1280, 800, false);
    page.open(server);
  }

  private void serve(ServerOptions options) {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("shop")));
    server = PhenixServer.start(database, options);
  }

  @AfterEach
  void closeConsole() throws Exception {
    browser.evaluate("localStorage.clear()");
    page.leave();
    stop();
    assertEquals(List.of(), page.scriptErrors());
  }

  void stop() {
    server.close();
    database.close();
  }

  /** Stops the server, takes a step, and starts it again on the same port. */
  void restartAround(ConsolePage.Step step) throws Exception {
    int port = server.port();
    stop();
    try {
      step.take();
    } finally {
      serve(ServerOptions.onLoopback(port));
    }
  }

  /** Runs statements as a superuser beside the console, and returns the rows of the last one. */
  String sql(String... statements) {
    return rowsIn(database, statements);
  }

  /** The values are separated by blanks, and the rows by commas. */
  static String rowsIn(Database database, String... statements) {
    List<String> rows = new ArrayList<>();
    try (Session session = database.connect("")) {
      for (String sql : statements) {
        rows.clear();
        try (PreparedStatement statement = session.prepare(sql);
            Result result = statement.execute(List.of(), 0, 0)) {
          while (result.next() instanceof Batch batch) {
            for (int row = 0; row < batch.size(); row++) {
              List<String> values = new ArrayList<>();
              for (ColumnVector column : batch.columns()) {
                values.add(String.valueOf(ValueText.standard(column, row, session.zone())));
              }
              rows.add(String.join(" ", values));
            }
          }
        }
      }
    }
    return String.join(", ", rows);
  }

  static void assertHas(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
