package io.phenixdb.benchmarks.ycsb;

import java.util.SplittableRandom;

/** The core workloads, in the order in which they run: those that insert come last. */
enum Workload {
  A("A, half updates", Request.READ, Request.UPDATE, 50),
  B("B, 5 % updates", Request.READ, Request.UPDATE, 5),
  C("C, reads", Request.READ, Request.READ, 0),
  F("F, half read-modify-write", Request.READ, Request.READ_MODIFY_WRITE, 50),
  D("D, reads of the latest", Request.READ_LATEST, Request.INSERT, 5),
  E("E, short ranges", Request.SCAN, Request.INSERT, 5);

  /** What a client asks for. */
  enum Request {
    READ,
    READ_LATEST,
    SCAN,
    UPDATE,
    READ_MODIFY_WRITE,
    INSERT
  }

  private final String title;
  private final Request usual;
  private final Request other;
  private final int otherPercent;

  Workload(String title, Request usual, Request other, int otherPercent) {
    this.title = title;
    this.usual = usual;
    this.other = other;
    this.otherPercent = otherPercent;
  }

  String title() {
    return title;
  }

  Request next(SplittableRandom random) {
    return random.nextInt(100) < otherPercent ? other : usual;
  }
}
