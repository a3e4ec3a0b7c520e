package io.phenixdb.benchmarks.graph.reads;

import java.util.Map;
import java.util.Random;

/** Generated data for a {@link Workload}. The same size gives the same rows. */
interface GraphData {

  /** Writes all rows. */
  void write(CsvTables tables);

  /** Values for the parameters of all queries, once the rows are written. */
  Map<String, Object> parameters(Random random);

  /** A number below a bound. The greater the exponent is, the more frequent are small numbers. */
  static int skewed(Random random, int bound, double exponent) {
    return (int) (bound * Math.pow(random.nextDouble(), exponent));
  }
}
