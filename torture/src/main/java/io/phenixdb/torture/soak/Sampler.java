package io.phenixdb.torture.soak;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.LongAccumulator;

/** Collects the latencies of the clients, and samples them together with the servers' resources. */
final class Sampler {
  private static final List<String> METRICS =
      List.of("jvm_memory_used_bytes{area=\"heap\"", "jvm_threads_live", "process_files_open");

  private final Servers servers;
  private final BlockingQueue<Long> latencyNanos = new LinkedBlockingQueue<>();
  private final LongAccumulator commitNanos = new LongAccumulator(Math::max, 0);
  private long sampledNanos = System.nanoTime();

  Sampler(Servers servers) {
    this.servers = servers;
  }

  /** Thread-safe. */
  void transactionTook(long nanos) {
    latencyNanos.add(nanos);
  }

  /** Thread-safe. */
  void commitTook(long nanos) {
    commitNanos.accumulate(nanos);
  }

  /** Adds what has happened since the last call. */
  void sample(Timeline timeline) throws IOException {
    List<Long> latencies = new ArrayList<>();
    latencyNanos.drainTo(latencies);
    long elapsedNanos = System.nanoTime() - sampledNanos;
    sampledNanos += elapsedNanos;
    Collections.sort(latencies);
    double[] most = new double[METRICS.size()];
    for (int port : servers.httpPorts()) {
      try (InputStream in =
          URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
        String page = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        Arrays.setAll(most, i -> Math.max(most[i], sum(page, METRICS.get(i))));
      }
    }
    timeline.add(
        elapsedNanos / 1e9,
        latencies.size() * 1e9 / elapsedNanos,
        (latencies.isEmpty() ? elapsedNanos : latencies.get(latencies.size() * 99 / 100)) / 1e6,
        commitNanos.getThenReset() / 1e6,
        most[0] / (1 << 20),
        most[1],
        most[2],
        (double) (servers.diskBytes() >> 20));
  }

  private static double sum(String page, String metric) {
    return page.lines()
        .filter(line -> line.startsWith(metric))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .reduce(Double::sum)
        .orElseThrow(() -> new IllegalStateException("the server has no metric " + metric));
  }
}
