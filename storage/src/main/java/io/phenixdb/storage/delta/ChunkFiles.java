package io.phenixdb.storage.delta;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/** Moves the columns of chunks that are full into files, many of them into one. Stateless. */
public final class ChunkFiles {
  private ChunkFiles() {}

  /**
   * Moves columns into a new file. Concurrent readers see the same rows.
   *
   * @param chunks to which no row will be added
   * @throws io.phenixdb.storage.error.DatabaseException 53100 when the disk is full; the chunks are
   *     as they were
   */
  public static void move(ScratchFiles files, List<DeltaChunk> chunks) {
    List<int[]> starts = new ArrayList<>();
    List<MemorySegment> parts;
    try {
      parts =
          files.writeParts(out -> {
            starts.clear();
            ByteWriter writer = new ByteWriter(1 << 16);
            for (DeltaChunk chunk : chunks) {
              writer.clear();
              starts.add(chunk.writeColumns(writer));
              out.putBytes(writer.array(), 0, writer.size());
              out.endPart();
            }
          });
    } catch (IOException e) {
      throw DiskFailure.of("cannot write new rows to a temporary file", e);
    }

    for (int i = 0; i < chunks.size(); i++) {
      chunks.get(i).moveTo(starts.get(i), parts.get(i));
    }
  }
}
