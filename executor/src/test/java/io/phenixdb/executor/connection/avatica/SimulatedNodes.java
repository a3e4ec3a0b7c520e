package io.phenixdb.executor.connection.avatica;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.LoginRule;
import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.FrameProtocol.Operation;
import io.phenixdb.jdbc.wire.RouteRequest;
import io.phenixdb.jdbc.wire.WireInput;
import io.phenixdb.storage.engine.ShardControl;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageEngine;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;

/**
 * Three servers of one database with six shards. Each claims to be a node of a cluster, and a test
 * sets the leaders, clocks, latencies and faults.
 */
final class SimulatedNodes implements AutoCloseable {
  final Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
  final List<Node> nodes = new ArrayList<>();
  final AtomicLong nanoTime = new AtomicLong();
  volatile IntUnaryOperator leaders = shard -> shard % 3;

  /** The node that has received the last execution. */
  volatile int executedOn = -1;

  /** One server. */
  final class Node {
    final int id;
    final PhenixMeta meta;
    final HttpServer server;
    final AtomicLong clock = new AtomicLong();
    final AtomicInteger prepares = new AtomicInteger();
    final AtomicInteger envelopes = new AtomicInteger();
    volatile long latencyNanos;
    volatile boolean losesAnswers;
    volatile boolean earlierRelease;
    volatile String cluster = "ours";

    Node(int id) throws IOException {
      this.id = id;
      ShardControl shards =
          overriding(
              ShardControl.class,
              database.engine().shards(),
              Map.of(
                  "self",
                  _ -> "n" + id,
                  "leader",
                  shard -> "n" + leaders.applyAsInt((Integer) shard[0]),
                  "replicas",
                  _ -> List.of("n0", "n1", "n2")));
      StorageEngine engine =
          overriding(
              StorageEngine.class,
              database.engine(),
              Map.of(
                  "shards",
                  _ -> shards,
                  "clock",
                  _ -> clock.get(),
                  "observeClock",
                  seen -> clock.accumulateAndGet((Long) seen[0], Math::max),
                  "members",
                  _ ->
                      List.of(
                          new SharedLog.Member(
                              "n0", cluster, id == 0, SharedLog.MemberRole.LEADER, 0))));
      Database node = overriding(Database.class, database, Map.of("engine", _ -> engine));
      meta =
          new PhenixMeta(
              overriding(Database.class, node, Map.of("sibling", _ -> node)),
              LoginRule.EMBEDDED,
              ConnectionLimits.NONE);
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.setExecutor(Thread::startVirtualThread);
      server.createContext(FrameProtocol.PATH, this::serve);
      server.start();
    }

    private void serve(HttpExchange http) throws IOException {
      try (http) {
        byte[] request = http.getRequestBody().readAllBytes();
        WireInput input = new WireInput(request);
        Operation operation = FrameProtocol.readOperation(input);
        if (operation == Operation.ROUTED) {
          envelopes.incrementAndGet();
          input.getText();
          RouteRequest.read(input);
          operation = FrameProtocol.readOperation(input);
          if (earlierRelease) {
            request[1] = Byte.MAX_VALUE; // An operation that the server does not know.
          }
        }
        boolean executes = operation == Operation.EXECUTE || operation == Operation.BATCH;
        if (executes) {
          executedOn = id;
        }
        prepares.addAndGet(operation == Operation.PREPARE ? 1 : 0);
        nanoTime.addAndGet(latencyNanos);
        byte[] response = new FrameService(meta).answer(request);
        if (!(executes && losesAnswers)) {
          http.getResponseHeaders().add("Connection", "close"); // Avoids delayed acknowledgements.
          http.sendResponseHeaders(200, response.length);
          http.getResponseBody().write(response);
        }
      } catch (SQLException e) {
        throw new IOException(e);
      }
    }
  }

  SimulatedNodes() throws IOException {
    database.engine().shards().add(6);
    for (int id = 0; id < 3; id++) {
      nodes.add(new Node(id));
    }
  }

  private static <T> T overriding(
      Class<T> type, T target, Map<String, Function<Object[], Object>> methods) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) ->
                methods.containsKey(method.getName())
                    ? methods.get(method.getName()).apply(arguments)
                    : method.invoke(target, arguments)));
  }

  String url() {
    return nodes.stream()
        .map(node -> "127.0.0.1:" + node.server.getAddress().getPort())
        .collect(Collectors.joining(",", "jdbc:phenix://", "/main"));
  }

  @Override
  public void close() {
    for (Node node : nodes) {
      node.server.stop(0);
      node.meta.closeAll();
    }
    database.close();
  }
}
