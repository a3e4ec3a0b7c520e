package io.phenixdb.server.postgres;

import static io.phenixdb.server.postgres.WireClient.state;
import static io.phenixdb.server.postgres.WireClient.types;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.server.postgres.WireClient.Body;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that go without a word, and a server that stops. */
@Tag("long")
class VanishingTest {
  private static final String ENDLESS =
      "SELECT COUNT(*) FROM GENERATE_SERIES(1, 1000000) a, GENERATE_SERIES(1, 1000000) b";

  private static WireClient client(RunningServer server) throws IOException {
    WireClient client = new WireClient(server.port());
    client.begin("user", "me", "database", "memory");
    return client;
  }

  /** The second client waits for a lock that only the end of the first one's session gives back. */
  @Test
  void aClientThatVanishesTakesItsStatementAndItsLocksAlong() throws IOException {
    try (RunningServer server = RunningServer.start()) {
      server.run("CREATE TABLE t (id INT PRIMARY KEY, n INT)", "INSERT INTO t VALUES (1, 0)");
      for (String last : List.of("SELECT 1", ENDLESS)) {
        try (WireClient gone = client(server)) {
          assertEquals("CCZ", types(gone.query("BEGIN; UPDATE t SET n = n + 1")));
          gone.send('Q', new Body().string(last));
        }
        try (WireClient next = client(server)) {
          assertEquals("CZ", types(next.query("UPDATE t SET n = n + 10")));
        }
      }
      try (WireClient client = client(server)) {
        assertEquals("20", client.query("SELECT n FROM t").get(1).strings().getLast().substring(1));
      }
    }
  }

  @Test
  void aServerThatStopsTellsItsClients() throws IOException {
    RunningServer server =
        RunningServer.start(options -> options.withDrain(java.time.Duration.ZERO));
    try (WireClient idle = client(server);
        WireClient busy = client(server)) {
      busy.send('Q', new Body().string(ENDLESS));
      server.awaitStatement("SELECT COUNT(*) FROM GENERATE_SERIES");
      server.close();
      assertEquals("57P01", state(idle.untilReady()));
      assertEquals("57014", state(busy.untilReady()));
    }
  }
}
