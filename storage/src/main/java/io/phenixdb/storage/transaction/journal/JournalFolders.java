package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.nio.file.Path;

/** Where the queues of a database are, and whether this JVM can open them. Stateless. */
public final class JournalFolders {
  private JournalFolders() {}

  /** Whether this JVM has the library and the flags that the journal needs. */
  public static boolean supported() {
    return OptionalLibrary.CHRONICLE_QUEUE.isPresent() && JournalQueue.supported();
  }

  /** The audit trail of a database directory. */
  public static Path audit(Path directory) {
    return directory.resolve("journal").resolve("audit");
  }

  /** The access events of a database directory. */
  public static Path accesses(Path directory) {
    return directory.resolve("journal").resolve("accesses");
  }

  /** The change feed of a database directory. */
  public static Path changes(Path directory) {
    return directory.resolve("journal").resolve("changes");
  }
}
