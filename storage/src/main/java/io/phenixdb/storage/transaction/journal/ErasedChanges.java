package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.json.JsonText;
import io.phenixdb.storage.runtime.json.RecordJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Up to which commit the changes of each table were erased from a change feed, as its file {@code
 * ERASED.json} tells. Immutable.
 */
record ErasedChanges(List<Mark> tables) {
  private static final String FILE = "ERASED.json";

  /** The id in the mark that covers all tables, dropped ones too. */
  static final long ANY_TABLE = 0;

  /** The last commit whose changes of a table are erased. */
  record Mark(long tableId, long logIndex, long timestamp) {
    static final Mark NONE = new Mark(0, 0, 0);

    Mark later(Mark other) {
      return other.logIndex > logIndex ? other : this;
    }
  }

  static ErasedChanges read(Disk disk, Path folder) throws IOException {
    Path file = folder.resolve(FILE);
    if (!disk.exists(file)) {
      return new ErasedChanges(List.of());
    }
    byte[] bytes = disk.read(file, 0, Math.toIntExact(disk.sizeBytes(file)));
    return RecordJson.fromJson(
        JsonText.read(new String(bytes, StandardCharsets.UTF_8), file.toString()),
        ErasedChanges.class,
        file.toString());
  }

  void write(Disk disk, Path folder) throws IOException {
    DurableFiles.replace(
        disk,
        folder.resolve(FILE),
        JsonText.write(RecordJson.toJson(this)).getBytes(StandardCharsets.UTF_8));
  }

  ErasedChanges with(Collection<Mark> more) {
    Map<Long, Mark> all = new TreeMap<>();
    Stream.concat(tables.stream(), more.stream())
        .forEach(mark -> all.merge(mark.tableId(), mark, Mark::later));
    return new ErasedChanges(List.copyOf(all.values()));
  }

  /** The latest mark of some tables. */
  Mark latest(Collection<Long> tableIds) {
    return tables.stream()
        .filter(mark -> tableIds.contains(mark.tableId()))
        .reduce(Mark.NONE, Mark::later);
  }
}
