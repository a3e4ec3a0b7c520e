package io.phenixdb.storage.index.rpi;

/** How many leaves a search must scan, which depends on how many rows its filter accepts. */
@FunctionalInterface
interface LeafNeed {
  /**
   * Leaves to scan.
   *
   * @param acceptance the share of the candidates met so far that the filter accepted, above 0
   */
  int leaves(double acceptance);
}
