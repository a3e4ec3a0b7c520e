package io.phenixdb.executor.file.copy;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.executor.file.FileFormat;
import io.phenixdb.executor.file.FileNames;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.planner.catalog.file.FileColumn;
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

  /** A plan holds the names and columns of each file, and with many files planning is cheap. */
  private static final int MAX_FILES_OF_KEPT_PLAN = 100;

  private final Cache<Key, ReadableFile> known = Caches.builder().maximumSize(KEPT).build();

  private record Key(FileRequest request, List<Version> versions) {}

  /** What changes with a file. */
  record Version(Path path, long sizeBytes, FileTime changed) {}

  /** The files of a request, as they were when a statement was planned. */
  record Found(ReadableFile table, FileRequest request, List<Version> versions)
      implements FileTable {
    @Override
    public String description() {
      return table.description();
    }

    @Override
    public List<FileColumn> columns() {
      return table.columns();
    }

    @Override
    public double rows() {
      return table.rows();
    }

    @Override
    public boolean isCurrent() {
      try {
        return versions.size() <= MAX_FILES_OF_KEPT_PLAN
            && versions.equals(versionsOf(FileNames.find(request.names())));
      } catch (DatabaseException missing) {
        return false; // Planning again reports it, unless privileges fail first.
      }
    }
  }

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
    List<Version> versions = versionsOf(files);
    ReadableFile table =
        read(
            files,
            versions,
            request.without(FileOption.FILE_NAME).without(FileOption.HIVE_PARTITIONING));
    if (request.options().flag(FileOption.FILE_NAME, false)) {
      table = PathColumns.add(table, List.of(PathColumns.FILE_NAME));
    }
    table = PathColumns.add(table, HivePartitions.columns(files, table, request.options()));
    return new Found(table, request, versions);
  }

  private ReadableFile read(List<SourceFile> files, List<Version> versions, FileRequest request) {
    Key key = new Key(request, versions);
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

  private static List<Version> versionsOf(List<SourceFile> files) {
    return files.stream().map(LocalFiles::version).toList();
  }

  /** 58P01 when there is no such file. */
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
