package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.util.List;

/**
 * TPC-C with two warehouses and four clients, after the specification. The clients do not wait
 * between transactions, so the figures are no TPC-C results in the sense of the TPC. The
 * consistency conditions are checked after the run.
 */
public final class TpccBenchmark implements Benchmark {
  @Override
  public String name() {
    return "tpcc";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    return OltpSystems.measure(bench, engine -> measure(engine, bench), Ratios::noWorse);
  }

  private static List<Measurement> measure(SqlEngine engine, Workbench bench) throws Exception {
    TpccSize size = bench.scale().isQuick() ? TpccSize.QUICK : TpccSize.FULL;
    try (Terminals terminals = new Terminals(engine)) {
      bench.say(engine.name() + ": loading");
      new TpccLoader(terminals.first(), size).load();
      bench.say(engine.name() + ": running");
      List<Measurement> measurements =
          terminals.measure(
              "TPC-C transactions",
              bench.scale().sustainedSampling(),
              (terminal, n) -> new TpccClient(terminal, size, n)::next);
      bench.say(engine.name() + ": checking");
      TpccConsistency.check(terminals.first(), size);
      return measurements;
    }
  }
}
