package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * The mapped files of one engine, so that closing it unmaps them all. Windows can neither delete
 * nor replace a mapped file, and on Linux a deleted one keeps its disk space. Thread-safe.
 */
public final class OpenMappings implements AutoCloseable {
  private final Set<FileContent> open = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Held> held = new ArrayList<>();
  private boolean closed;

  private record Held(List<WeakReference<Object>> holders, FileContent content) {
    boolean isAbandoned() {
      return holders.stream().allMatch(holder -> holder.refersTo(null));
    }
  }

  /**
   * Takes ownership of a mapping, until {@link #release}.
   *
   * @throws DatabaseException 57P01 after {@link #close}; the mapping is closed
   */
  public synchronized FileContent add(FileContent content) {
    if (closed) {
      content.close();
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database has been closed");
    }
    open.add(content);
    return content;
  }

  /**
   * Takes ownership of a mapping that many versions of an index or many rows share, so that none of
   * them knows when it ends.
   *
   * @param holders every user of the mapping refers to one of these, or reads under a snapshot
   */
  public synchronized void addShared(FileContent content, List<?> holders) {
    held.add(
        new Held(
            new ArrayList<>(holders.stream().map(WeakReference<Object>::new).toList()),
            add(content)));
  }

  /** Gives one more holder to the shared mapping that has a holder, if there is such a mapping. */
  public synchronized void addHolder(Object holder, Object another) {
    for (Held each : held) {
      if (each.holders().stream().anyMatch(known -> known.refersTo(holder))) {
        each.holders().add(new WeakReference<>(another));
      }
    }
  }

  /** Removes and returns the shared mappings whose holders are gone, for {@link #release}. */
  public synchronized List<FileContent> takeAbandoned() {
    List<FileContent> abandoned = new ArrayList<>();
    held.removeIf(each -> each.isAbandoned() && abandoned.add(each.content()));
    return abandoned;
  }

  /** Unmaps a file that nothing reads any more. */
  public void release(FileContent content) {
    content.close();
    synchronized (this) {
      open.remove(content);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    open.forEach(FileContent::close);
    open.clear();
    held.clear();
  }
}
