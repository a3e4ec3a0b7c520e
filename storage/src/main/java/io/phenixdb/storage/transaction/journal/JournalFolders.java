package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import java.nio.file.Path;

/** Where the queues of a database are, and whether this JVM can open them. Stateless. */
public final class JournalFolders {
  private JournalFolders() {}

  /** Whether this JVM has the library and the flags that the journal needs. */
  public static boolean supported() {
    return OptionalLibrary.CHRONICLE_QUEUE.isPresent() && JournalQueue.supported();
  }

  /**
   * Fails unless this JVM can keep the journal that some options ask for. Commits without it would
   * leave a gap in the change feed or the audit trail. Access events may be incomplete anyway.
   *
   * @param user what needs the journal, for the message
   * @throws DatabaseException 0A000
   */
  public static void require(JournalOptions options, String user) {
    if (options.any()) {
      OptionalLibrary.CHRONICLE_QUEUE.require(user);
    }
    if ((options.changes() || options.audit()) && !supported()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          user
              + " needs a JVM with the flags that ./phenix jvmflags prints; without them, open the database with readOnly=true");
    }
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
