package io.phenixdb.executor.operator.aggregate;

import io.phenixdb.executor.function.contrib.PaillierFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.jdbc.encryption.PaillierCiphertext;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sum of Paillier ciphertexts, which is their product. */
final class PaillierAccumulator implements Accumulator {
  private final int argument;
  private final List<@Nullable PaillierCiphertext> sums = new ArrayList<>();
  private long bytes;

  PaillierAccumulator(int argument) {
    this.argument = argument;
  }

  @Override
  public void ensure(int groups) {
    while (sums.size() < groups) {
      sums.add(null);
    }
  }

  @Override
  public void add(Batch input, int[] groups) {
    for (int row = 0; row < input.size(); row++) {
      if (BoxedValues.get(input.column(argument), row) instanceof byte[] value) {
        PaillierCiphertext before = sums.get(groups[row]);
        bytes += before == null ? value.length : 0;
        sums.set(
            groups[row],
            PaillierFunction.checked(() ->
                before == null
                    ? PaillierCiphertext.decode(value)
                    : before.plus(PaillierCiphertext.decode(value))));
      }
    }
  }

  @Override
  public ColumnVector finish(int groups) {
    ColumnBuilder out = new ColumnBuilder(DataType.VARBINARY);
    for (int group = 0; group < groups; group++) {
      BoxedValues.append(
          out, sums.get(group) instanceof PaillierCiphertext sum ? sum.encode() : null);
    }
    return out.build();
  }

  @Override
  public long sizeBytes() {
    return bytes + (long) sums.size() * Long.BYTES;
  }
}
