package io.phenixdb.storage.database;

import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.Manifest.IndexFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.runtime.memory.HeapLimit;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Maps large index files. Used under the checkpointer's lock. */
final class IndexMappings {
  /** Smaller files are read into memory, where their codes are scanned a little faster. */
  private static final long MIN_MAPPED_BYTES = Math.min(64 << 20, HeapLimit.bytes() / 32);

  /** The disk space of replaced files that is worth a garbage collection. */
  private static final long MAX_REPLACED_BYTES = 1 << 30;

  private final @Nullable DatabaseDirectory directory;
  private final List<Mapping> mappings = new ArrayList<>();

  private record Mapping(IndexFile file, WeakReference<StructureReader.Source> source) {}

  IndexMappings(@Nullable DatabaseDirectory directory) {
    this.directory = directory;
  }

  /** Maps a file, or returns null if it is small, on the heap, encrypted or unreadable. */
  StructureReader.@Nullable Source map(IndexFile file) {
    if (directory == null || file.sizeBytes() < MIN_MAPPED_BYTES) {
      return null;
    }
    try {
      FileContent content = directory.disk().ranges(directory.path().resolve(file.file()));
      if (!isMapped(content, file)) {
        content.close();
        return null;
      }
      StructureReader.Source source = (offset, length) -> range(content, offset, length);
      mappings.add(new Mapping(file, new WeakReference<>(source)));
      directory.mappings().addShared(content, List.of(source));
      return source;
    } catch (IOException e) {
      return null; // The pages are kept in memory instead.
    }
  }

  private static boolean isMapped(FileContent content, IndexFile file) {
    try {
      return content.sizeBytes() == file.sizeBytes() && content.range(0, 1).isDirect();
    } catch (IOException e) {
      return false;
    }
  }

  private static ByteBuffer range(FileContent content, long offsetBytes, int lengthBytes) {
    try {
      return content.range(offsetBytes, lengthBytes);
    } catch (IOException e) {
      throw DiskFailure.of("cannot read an index file", e);
    }
  }

  /**
   * A deleted file occupies the disk until the garbage collector finds that no page refers to it.
   * Requests a collection if that would free much.
   */
  void releaseReplaced(Predicate<IndexFile> isCurrent) {
    mappings.removeIf(mapping -> mapping.source.refersTo(null));
    if (mappings.stream()
            .map(Mapping::file)
            .filter(isCurrent.negate())
            .mapToLong(IndexFile::sizeBytes)
            .sum()
        > MAX_REPLACED_BYTES) {
      mappings.removeIf(mapping -> !isCurrent.test(mapping.file));
      System.gc();
    }
  }
}
