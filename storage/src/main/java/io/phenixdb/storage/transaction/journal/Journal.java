package io.phenixdb.storage.transaction.journal;

import java.io.IOException;

/** A sequence of entries in a {@link JournalQueue}, which it owns. */
public abstract class Journal implements AutoCloseable {
  final JournalQueue queue;

  Journal(JournalQueue queue) {
    this.queue = queue;
  }

  /** Makes all entries survive a power failure. */
  public void force() throws IOException {
    queue.force();
  }

  /** Whether it must be closed and opened again. */
  public boolean isBroken() {
    return queue.isBroken();
  }

  @Override
  public void close() {
    queue.close();
  }
}
