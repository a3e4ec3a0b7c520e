package io.phenixdb.benchmarks.features;

import io.phenixdb.benchmarks.features.Servers.Side;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import io.phenixdb.benchmarks.remote.ServerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Times the {@link JdbcOperations} through the PostgreSQL port and the thin driver beside pgjdbc on
 * PostgreSQL, and embedded in memory beside H2 in memory. The drivers have their default settings.
 */
final class JdbcFeatures {
  private final Servers servers;
  private final Contest contest;

  JdbcFeatures(Servers servers, Contest contest) {
    this.servers = servers;
    this.contest = contest;
  }

  void run() throws Exception {
    Callable<String> postgres = () -> servers.url(Side.POSTGRES, "jdbc");
    if (!selected(Group.PORT).isEmpty()) {
      run(Group.PORT, servers.url(Side.PHENIX, "jdbc"), postgres);
    }
    if (!selected(Group.THIN).isEmpty()) {
      try (DatabaseServer server = ServerProcess.phenix(servers.newFolder(), servers.flags())) {
        run(Group.THIN, server.url(), postgres);
      }
    }
    if (!selected(Group.EMBEDDED).isEmpty()) {
      // H2 would otherwise return the last result of a repeated query without running it.
      run(
          Group.EMBEDDED,
          "jdbc:phenix:mem:features",
          () -> "jdbc:h2:mem:features;DATABASE_TO_LOWER=TRUE;OPTIMIZE_REUSE_RESULTS=FALSE");
    }
  }

  private List<String> selected(Group group) {
    return JdbcOperations.ALL.keySet().stream()
        .filter(name -> contest.settings().selects(group, name))
        .toList();
  }

  private void run(Group group, String ownUrl, Callable<String> peerUrl) throws Exception {
    List<JdbcOperations> clients = new ArrayList<>();
    try {
      for (String url :
          contest.settings().peers() ? List.of(ownUrl, peerUrl.call()) : List.of(ownUrl)) {
        for (int rows : contest.settings().sizes()) {
          clients.add(new JdbcOperations(url, rows, group.toString() + rows));
        }
      }
      JdbcOperations.ALL.forEach((name, operation) -> {
        if (contest.settings().selects(group, name)) {
          contest.run(
              group, clients.stream().map(client -> cycle(name, operation, client)).toList());
        }
      });
    } finally {
      for (JdbcOperations client : clients) {
        client.close();
      }
    }
  }

  private static Cycle cycle(
      String name, JdbcOperations.Operation operation, JdbcOperations client) {
    return new Cycle(
        List.of(
            new Step(name, Step.Role.TIMED, () -> Step.answer(operation.run(client))),
            new Step(name, Step.Role.UNTIMED, () -> Step.answer(client.undo()))));
  }
}
