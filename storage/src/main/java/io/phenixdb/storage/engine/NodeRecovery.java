package io.phenixdb.storage.engine;

import io.phenixdb.storage.error.DatabaseException;
import java.io.InputStream;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a node that cannot follow its {@link SharedLog}, with the help of the other nodes.
 * Thread-safe.
 */
public interface NodeRecovery {

  /**
   * How a machine is, and has been since its process began.
   *
   * @param standstill why it is given no entries any more; null while it is
   * @param renewals how often it has taken part again after that
   * @param fetchedFiles files that it has got from others in place of damaged ones
   * @param failedOpenings how often in a row its database, closed for a renewal, did not open again
   */
  record Health(
      @Nullable DatabaseException standstill,
      long renewals,
      long fetchedFiles,
      int failedOpenings) {
    /** Of a machine to which nothing has happened. */
    public static final Health WELL = new Health(null, 0, 0, 0);
  }

  /** How this machine is. */
  Health health();

  /** Looks whether the log still works, and halts if not; called every moment by one thread. */
  void examine();

  /** Notes that the database cannot follow the log any more; the first reason counts. */
  void halt(DatabaseException why);

  /**
   * Asks one machine after the other for a file, as {@link SharedLog.Reader#file} gives it there.
   *
   * @param take reads a file to its end; tells whether it was whole
   * @return whether one was taken
   */
  boolean fetch(String content, Predicate<InputStream> take);

  /** Whether the others could continue without this node while it copies their database. */
  boolean mayCopy();

  /**
   * Takes part again, after the log was closed. Waits for room on the disk. A database that is
   * damaged (XX001) or too far behind is replaced by a copy, if the others can give one. May be
   * called again when it has failed, or what it returned could not be used.
   *
   * @param release called, perhaps more than once, before anything of the database is changed and
   *     at the latest before this returns; it is closed then
   * @return for the next opening of the database
   * @throws DatabaseException 0A000 when that needs a newer release, 57P01 on an interrupt
   */
  SharedLog renew(DatabaseException why, Runnable release);
}
