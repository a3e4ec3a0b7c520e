package io.phenixdb.executor.file.copy;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.FileNames;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileRequest;
import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.planner.catalog.file.FileTables;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.memory.Caches;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;

/**
 * The files of the machine on which the database runs. Thread-safe. Metadata is cached until a file
 * changes, because the planner asks for it several times in one statement.
 */
public final class LocalFiles implements FileTables {
  private static final int KEPT = 50;

  private final Cache<Key, ReadableFile> known = Caches.builder().maximumSize(KEPT).build();

  private record Key(FileRequest request, List<Version> versions) {}

  private record Version(Path path, long sizeBytes, FileTime changed) {}

  @Override
  public boolean hasFormat(String name) {
    return FileFormats.has(name);
  }

  @Override
  public FileTable find(FileRequest request) {
    List<SourceFile> files = FileNames.find(request.names());
    if (files.isEmpty()) {
      throw new DatabaseException(SqlState.UNDEFINED_FILE, "no file was named");
    }
    ReadableFile table =
        read(files, request.without(FileOption.FILE_NAME).without(FileOption.HIVE_PARTITIONING));
    if (request.options().flag(FileOption.FILE_NAME, false)) {
      table = PathColumns.add(table, List.of(PathColumns.FILE_NAME));
    }
    return PathColumns.add(table, HivePartitions.columns(files, table, request.options()));
  }

  private ReadableFile read(List<SourceFile> files, FileRequest request) {
    Key key = new Key(request, files.stream().map(LocalFiles::version).toList());
    FileFormat format =
        request.format().isEmpty()
            ? FileFormats.of(files.getFirst())
            : FileFormats.named(request.format());
    request.options().requireOnly(format.options(), "a " + format.name() + " file");
    ReadableFile found = known.getIfPresent(key);
    if (found == null) {
      found = format.open(files, request);
      known.put(key, found);
    }
    return found;
  }

  /** What changes with a file; 58P01 when there is none. */
  private static Version version(SourceFile file) {
    BasicFileAttributes attributes = file.attributes();
    if (!attributes.isRegularFile()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "'"
              + file.path()
              + "' can be read once, and a query looks at a file before it reads it;"
              + " use COPY");
    }
    return new Version(file.path(), attributes.size(), attributes.lastModifiedTime());
  }
}
