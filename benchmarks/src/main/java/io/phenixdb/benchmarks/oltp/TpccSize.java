package io.phenixdb.benchmarks.oltp;

/**
 * The size of a TPC-C database.
 *
 * @param customers of each district, which also has as many orders at first
 */
record TpccSize(int warehouses, int items, int customers) {
  static final int DISTRICTS = 10;

  /** Two warehouses with the cardinalities of the specification. */
  static final TpccSize FULL = new TpccSize(2, 100_000, 3_000);

  static final TpccSize QUICK = new TpccSize(2, 200, 30);

  /** The number of different last names; each district has all of them. */
  int lastNames() {
    return Math.min(1_000, customers);
  }

  /** The first order of a district that is not delivered at first. */
  int firstNewOrder() {
    return customers * 7 / 10 + 1;
  }
}
