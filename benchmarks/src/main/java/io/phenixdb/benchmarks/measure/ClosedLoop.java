package io.phenixdb.benchmarks.measure;

import java.util.List;
import java.util.stream.LongStream;

/**
 * Measures clients that each send their next request when the previous one is answered. A stall
 * therefore counts once for each client in the percentile.
 */
public final class ClosedLoop {
  private ClosedLoop() {}

  /**
   * Returns the rate of all clients and the 99th percentile of their times, without the warm-up.
   */
  public static List<Measurement> measure(
      String name, String engine, List<Operation> clients, Sampling sampling) throws Exception {
    List<TimedClient> timed = clients.stream().map(TimedClient::new).toList();
    Throughput throughput =
        Throughput.measure(timed, sampling, () -> timed.forEach(TimedClient::reset));
    Latencies latencies =
        Latencies.of(timed.stream().map(client -> client.nanos.build().toArray()).toList());
    return List.of(
        Measurement.of(name, engine, throughput.perSecond(), "1/s"),
        Measurement.single(name + ", p99", engine, latencies.micros(0.99) / 1e3, "ms"));
  }

  private static final class TimedClient implements Operation {
    private final Operation request;
    private LongStream.Builder nanos = LongStream.builder();

    TimedClient(Operation request) {
      this.request = request;
    }

    @Override
    public void run() throws Exception {
      long start = System.nanoTime();
      request.run();
      nanos.add(System.nanoTime() - start);
    }

    void reset() {
      nanos = LongStream.builder();
    }
  }
}
