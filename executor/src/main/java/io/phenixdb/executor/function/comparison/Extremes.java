package io.phenixdb.executor.function.comparison;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.codec.ValueOrder;

/** GREATEST and LEAST. Stateless. */
public final class Extremes {
  private Extremes() {}

  /** The argument that comes last in the order of its type, or first when the sign is -1. */
  public static RowFunction of(Arguments args, int sign) {
    ValueOrder order = ValueOrder.of(args.type(0));
    return (row, out) -> {
      int best = -1;
      for (int i = 0; i < args.count(); i++) {
        if (!args.isNull(i, row)
            && (best < 0
                || order.compare(
                            args.column(i),
                            args.position(i, row),
                            args.column(best),
                            args.position(best, row))
                        * sign
                    > 0)) {
          best = i;
        }
      }
      if (best < 0) {
        out.appendNull();
        return;
      }
      out.appendFrom(args.column(best), args.position(best, row));
    };
  }
}
