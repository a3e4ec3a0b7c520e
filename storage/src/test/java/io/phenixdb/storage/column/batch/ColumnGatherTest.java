package io.phenixdb.storage.column.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ColumnGatherTest {
  private static final long SEED = 41;
  private static final int SOURCE_ROWS = 70;

  private final SplittableRandom random = new SplittableRandom(SEED);

  @Test
  void everyRowEqualsTheOneItWasTakenFrom() {
    for (DataType type : List.of(DataType.BIGINT, DataType.VARCHAR, DataType.DOUBLE)) {
      for (int count : new int[] {0, 1, 64, 200}) {
        ColumnVector[] sources = {source(type, 0), source(type, 0.3), coded(source(type, 0.3))};
        int[] sourceOfRow = random.ints(count, 0, sources.length).toArray();
        int[] positions = random.ints(count, 0, SOURCE_ROWS).toArray();
        ColumnVector rows = new ColumnGather(sources, sourceOfRow, positions, count).column(type);
        assertEquals(count, rows.size());
        for (int row = 0; row < count; row++) {
          assertEquals(
              text(sources[sourceOfRow[row]], positions[row]),
              text(rows, row),
              type + ", row " + row + ", seed " + SEED);
        }
      }
    }
  }

  private ColumnVector source(DataType type, double nullShare) {
    ColumnBuilder column = new ColumnBuilder(type);
    for (int row = 0; row < SOURCE_ROWS; row++) {
      if (random.nextDouble() < nullShare) {
        column.appendNull();
      } else if (type.equals(DataType.BIGINT)) {
        column.appendLong(random.nextLong());
      } else if (type.equals(DataType.DOUBLE)) {
        column.appendDouble(random.nextDouble());
      } else {
        column.appendString(Integer.toString(row).repeat(random.nextInt(4) * random.nextInt(60)));
      }
    }
    return column.build();
  }

  private ColumnVector coded(ColumnVector column) {
    if (!(column instanceof BytesColumn values)) {
      return column;
    }
    int[] codes = random.ints(SOURCE_ROWS, 0, SOURCE_ROWS).toArray();
    return BytesColumn.coded(values.type(), values, codes, values.nulls(), SOURCE_ROWS);
  }

  private static String text(ColumnVector column, int row) {
    if (column.isNull(row)) {
      return "NULL";
    }
    return switch (column) {
      case LongColumn longs -> Long.toString(longs.get(row));
      case DoubleColumn doubles -> Double.toString(doubles.get(row));
      default -> ((BytesColumn) column).string(row);
    };
  }
}
