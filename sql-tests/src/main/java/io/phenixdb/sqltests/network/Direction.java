package io.phenixdb.sqltests.network;

import java.time.Duration;

/** The way from one node to another, on which bytes wait while it is cut. Thread-safe. */
final class Direction {
  private boolean cut;
  private volatile Duration delay = Duration.ZERO;

  void setDelay(Duration time) {
    delay = time;
  }

  synchronized void setCut(boolean value) {
    cut = value;
    notifyAll();
  }

  synchronized boolean isCut() {
    return cut;
  }

  /** Returns when bytes may pass. */
  void pass() throws InterruptedException {
    if (delay.isPositive()) {
      Thread.sleep(delay);
    }
    awaitWhole();
  }

  private synchronized void awaitWhole() throws InterruptedException {
    while (cut) {
      wait();
    }
  }
}
