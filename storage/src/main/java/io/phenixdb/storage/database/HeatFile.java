package io.phenixdb.storage.database;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.table.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a machine remembers how segments are read: docs/formats/heat.md. It is advice:
 * neither a missing or damaged file nor a disk that refuses it is an error.
 */
final class HeatFile {
  static final String NAME = "heat.bin";

  private static final Logger LOGGER = LoggerFactory.getLogger(HeatFile.class);

  private static final int MAGIC = 0x48455850;
  private static final int FORMAT_VERSION = 1;
  private static final int CHECKSUM_BYTES = 4;

  private final Disk disk;
  private final Path path;

  HeatFile(Disk disk, Path directory) {
    this.disk = disk;
    this.path = directory.resolve(NAME);
  }

  /** Writes what is known, without waiting for the disk. */
  void write(List<Segment> segments, long nowMillis) {
    ByteWriter out = new ByteWriter(1 << 12);
    out.putInt(MAGIC);
    out.putInt(FORMAT_VERSION);
    out.putLong(nowMillis);
    for (Segment segment : segments) {
      out.putVarLong(segment.id());
      out.putLong(segment.crc32c());
      ByteWriter reads = new ByteWriter(1 << 10);
      segment.reads().write(reads);
      writeResident(segment.residentColumns(), reads);
      out.putVarLong(reads.size());
      out.putBytes(reads.array(), 0, reads.size());
    }
    out.putVarLong(0);
    out.putInt(Crc32c.of(out.array(), out.size()));
    Path temporary = path.resolveSibling(NAME + ".tmp");
    try {
      try (DiskFile file = disk.create(temporary)) {
        file.write(0, out.array(), 0, out.size());
      }
      disk.rename(temporary, path);
    } catch (IOException e) {
      LOGGER.info("{} is not written, so heat is forgotten: {}", path, e.toString());
    }
  }

  private static void writeResident(int[] columns, ByteWriter out) {
    out.putVarLong(columns.length);
    int before = 0;
    for (int column : columns) {
      out.putVarLong(column - before);
      before = column;
    }
  }

  private static int[] readResident(ByteReader in) {
    int[] columns = new int[in.getCount(1)];
    long column = 0;
    for (int i = 0; i < columns.length; i++) {
      column += in.getVarLong();
      columns[i] = (int) Math.clamp(column, 0, Integer.MAX_VALUE);
    }
    return columns;
  }

  /**
   * Tells segments what the file knows of them.
   *
   * @return what was in memory of each
   */
  List<Resident> read(List<Segment> segments) {
    try {
      if (disk.exists(path)) {
        return read(segments, disk.read(path, 0, Math.toIntExact(disk.sizeBytes(path))));
      }
    } catch (DatabaseException e) {
      LOGGER.info("{} is damaged, so heat is forgotten", path);
    } catch (IOException | ArithmeticException e) {
      LOGGER.info("{} is not read, so heat is forgotten: {}", path, e.toString());
    }
    return List.of();
  }

  /** Columns of a segment's blocks, as {@link Segment#residentColumns} numbers them. */
  record Resident(Segment segment, int[] columns) {}

  private List<Resident> read(List<Segment> segments, byte[] bytes) {
    ByteReader in = new ByteReader(bytes, path.toString());
    int body = bytes.length - CHECKSUM_BYTES;
    if (body < 0 || in.getInt() != MAGIC || in.getInt() != FORMAT_VERSION) {
      throw in.corrupt("heat of format version " + FORMAT_VERSION + " expected");
    }
    byte[] end = java.util.Arrays.copyOfRange(bytes, body, bytes.length);
    if (new ByteReader(end, path.toString()).getInt() != Crc32c.of(bytes, body)) {
      throw in.corrupt("another checksum");
    }
    long savedMillis = in.getLong();
    Map<Long, Segment> byId =
        segments.stream().collect(Collectors.toMap(Segment::id, Function.identity()));
    List<Resident> resident = new ArrayList<>();
    for (long id = in.getVarLong(); id != 0; id = in.getVarLong()) {
      long crc32c = in.getLong();
      byte[] reads = in.getBytes(in.getCount(1));
      Segment segment = byId.get(id);
      // Another one, or none, where segments were replaced since.
      if (segment != null && segment.crc32c() == crc32c) {
        ByteReader known = new ByteReader(reads, path.toString());
        segment.reads().read(known, savedMillis);
        resident.add(new Resident(segment, readResident(known)));
      }
    }
    return resident;
  }
}
