package io.phenixdb.torture.cluster;

/** The way from one node to another, on which bytes wait while it is cut. Thread-safe. */
final class Direction {
  private boolean cut;

  synchronized void setCut(boolean value) {
    cut = value;
    notifyAll();
  }

  synchronized boolean isCut() {
    return cut;
  }

  /** Returns when bytes may pass. */
  synchronized void pass() throws InterruptedException {
    while (cut) {
      wait();
    }
  }
}
