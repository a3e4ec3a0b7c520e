package io.phenixdb.executor.file.mirror;

import io.phenixdb.executor.file.iceberg.FieldRange;
import io.phenixdb.executor.file.parquet.ParquetWriter;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.NewFile;
import io.phenixdb.storage.tier.ImageOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Writes rows of a table to Parquet files of a sensible size, which wait in the mirror's own folder
 * to be stored. Confined to one thread.
 */
final class DataFileWriter {
  private static final int BATCH_ROWS = 4_096;

  private final TableReader reader;
  private final List<MirrorColumn> columns;
  private final int[] ordinals;
  private final StateFolder folder;
  private final Runnable stillWanted;
  private final ScanStatistics statistics = new ScanStatistics();

  /**
   * A writer.
   *
   * @param stillWanted throws when it is to end
   */
  DataFileWriter(
      TableReader reader, List<MirrorColumn> columns, StateFolder folder, Runnable stillWanted) {
    this.reader = reader;
    this.columns = columns;
    this.ordinals = columns.stream().mapToInt(MirrorColumn::ordinal).toArray();
    this.folder = folder;
    this.stillWanted = stillWanted;
  }

  /**
   * Writes rows in the order of their ids; a file without rows when there are none.
   *
   * @param snapshotId of the snapshot that brings the files
   * @param sequence its number
   */
  List<MirrorFile> write(Roaring64Bitmap rowIds, long snapshotId, long sequence) {
    List<MirrorFile> files = new ArrayList<>();
    LongIterator rest = rowIds.getLongIterator();
    do {
      String name = UUID.randomUUID().toString();
      try {
        files.add(one(name, rest, snapshotId, sequence));
      } catch (IOException e) {
        throw DiskFailure.of("cannot write " + folder.waiting(name), e);
      }
    } while (rest.hasNext());
    return files;
  }

  private MirrorFile one(String name, LongIterator rest, long snapshotId, long sequence)
      throws IOException {
    Roaring64Bitmap written = new Roaring64Bitmap();
    try (ImageOutput out = new ImageOutput(new NewFile(folder.disk(), folder.waiting(name)))) {
      ParquetWriter parquet =
          new ParquetWriter(
              new ImageStream(out),
              columns.stream()
                  .map(each -> new FileColumn(each.field().name(), each.field().type()))
                  .toList(),
              columns.stream().mapToInt(each -> each.field().id()).toArray());
      while (rest.hasNext() && out.sizeBytes() < FilePlan.FULL_BYTES) {
        stillWanted.run();
        for (long[] rowIds : next(rest, written)) {
          parquet.write(read(rowIds));
        }
      }
      parquet.finish();
      var unused = out.finish();
      folder.writeRows(name, written);
      return new MirrorFile(
          name,
          written.getLongCardinality(),
          out.sizeBytes(),
          out.crc32c(),
          snapshotId,
          sequence,
          ranges(parquet));
    }
  }

  private static List<FieldRange> ranges(ParquetWriter parquet) {
    return parquet.extremes().entrySet().stream()
        .map(each ->
            new FieldRange(each.getKey(), each.getValue().smallest(), each.getValue().largest()))
        .sorted(Comparator.comparingInt(FieldRange::fieldId))
        .toList();
  }

  private List<long[]> next(LongIterator rest, Roaring64Bitmap written) {
    long[] rowIds = new long[BATCH_ROWS];
    int count = 0;
    while (count < rowIds.length && rest.hasNext()) {
      rowIds[count++] = rest.next();
      written.addLong(rowIds[count - 1]);
    }
    return reader.batches(rowIds, count, ordinals, statistics);
  }

  private Batch read(long[] rowIds) {
    Batch read = reader.peek(rowIds, rowIds.length, ordinals, statistics);
    ColumnVector[] shown = new ColumnVector[ordinals.length];
    for (int i = 0; i < shown.length; i++) {
      shown[i] = columns.get(i).shown(read.column(i));
    }
    return Batch.of(rowIds.length, shown);
  }

  /** Lets a writer of streams write an image. */
  private static final class ImageStream extends OutputStream {
    private final ImageOutput image;

    ImageStream(ImageOutput image) {
      this.image = image;
    }

    @Override
    public void write(int b) throws IOException {
      write(new byte[] {(byte) b});
    }

    @Override
    public void write(byte[] bytes) throws IOException {
      image.write(bytes);
    }

    @Override
    public void write(byte[] bytes, int start, int count) throws IOException {
      image.write(java.util.Arrays.copyOfRange(bytes, start, start + count));
    }
  }
}
