package io.phenixdb.executor.monitor.hardware;

import java.io.IOException;

/** A change of the whole process that has to be renewed as the process grows. Not thread-safe. */
interface ProcessControl {
  /**
   * Makes or renews the change.
   *
   * @return what is in force, as words
   * @throws IOException if the system does not allow it
   */
  String apply() throws IOException;

  /** Undoes as much as was done. */
  void undo() throws IOException;
}
