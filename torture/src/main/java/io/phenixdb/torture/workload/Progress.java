package io.phenixdb.torture.workload;

import io.phenixdb.torture.disk.DiskMark;

/** Receives the progress of a workload. */
@FunctionalInterface
public interface Progress {
  /** A commit begins, was acknowledged, or became safe whatever happens. */
  void reached(DiskMark mark);
}
