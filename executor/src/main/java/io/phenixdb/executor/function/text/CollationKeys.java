package io.phenixdb.executor.function.text;

import com.github.benmanes.caffeine.cache.Cache;
import com.ibm.icu.text.Collator;
import com.ibm.icu.text.RawCollationKey;
import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.Preparation;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.builtin.CollationFunction;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.engine.SortKeys;
import io.phenixdb.storage.runtime.library.OptionalLibrary;
import io.phenixdb.storage.runtime.memory.Caches;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntFunction;

/** Makes values that compare as ICU compares their texts. Confined to one batch. */
public final class CollationKeys {
  private static final int LONG_TEXT_CHARACTERS = 4096;
  private static final int CACHED_BYTES = 4 << 20;

  private final String locale;

  private final Collator collator;
  private final RawCollationKey key = new RawCollationKey();
  private final byte[] keyOfEmptyText;

  /** Consecutive rows often have the same text, such as a default. */
  private String lastText = "";

  private byte[] lastKey;

  private record LongText(String locale, String text) {}

  /** The sort keys for the storage engine's graph indexes. */
  public static final class Service implements SortKeys {
    @Override
    public byte[] of(String locale, String text) {
      RawCollationKey key = Collators.of(locale).getRawCollationKey(text, null);
      return Arrays.copyOf(key.bytes, key.size);
    }
  }

  private record OfLocale() implements Preparation.OfText<CollationKeys> {
    @Override
    public CollationKeys read(String locale) {
      return new CollationKeys(locale);
    }

    @Override
    public boolean isThreadSafe() {
      return false;
    }
  }

  private CollationKeys(String locale) {
    this.locale = locale;

    // A frozen collator locks for each call.
    this.collator = Collators.of(locale).cloneAsThawed();
    this.keyOfEmptyText = sortKey("");
    this.lastKey = keyOfEmptyText;
  }

  /** The computation of a function; 0A000 without ICU. */
  public static RowFunction.Factory of(CollationFunction function) {
    OptionalLibrary.ICU.require("an ICU collation");
    if (function == CollationFunction.COLLATION_ORDER) {
      return args -> (row, out) -> out.appendLong(order(args, row));
    }
    return args -> {
      IntFunction<CollationKeys> keys = row -> args.prepared(1, row, new OfLocale());
      return (row, out) -> {
        boolean deterministic = args.longAt(2, row) != 0;
        if (function == CollationFunction.COLLATION_KEY) {
          BoxedValues.append(
              out, keys.apply(row).value(args.string(0, row), deterministic, args.context()));
          return;
        }
        for (String text : args.strings(0, row)) {
          BoxedValues.append(
              out.elements(),
              text == null ? null : keys.apply(row).value(text, deterministic, args.context()));
        }
        out.endArray();
      };
    };
  }

  private static int order(Arguments args, int row) {
    Collator collator = args.prepared(2, row, new OfLocale()).collator;
    int order = collator.compare(args.string(0, row), args.string(1, row));
    return order != 0 || args.longAt(3, row) == 0
        ? order
        : Integer.signum(
            Arrays.compareUnsigned(
                args.bytes(0),
                args.start(0, row),
                args.end(0, row),
                args.bytes(1),
                args.start(1, row),
                args.end(1, row)));
  }

  private byte[] sortKey(String text) {
    collator.getRawCollationKey(text, key);
    return Arrays.copyOf(key.bytes, key.size);
  }

  /** A long constant makes batches small, and its key would be computed again for each. */
  private byte[] cachedSortKey(String text, EvaluationContext context) {
    return context
        .once(LongText.class, CollationKeys::newCache)
        .get(new LongText(locale, text), _ -> sortKey(text));
  }

  private static Cache<LongText, byte[]> newCache() {
    return Caches.builder()
        .maximumWeight(CACHED_BYTES)
        .weigher((LongText entry, byte[] sortKey) ->
            Math.clamp(2L * entry.text().length() + sortKey.length, 0, Integer.MAX_VALUE))
        .build();
  }

  /** A deterministic collation breaks ties by the bytes. The empty text must have an empty key. */
  private byte[] value(String text, boolean deterministic, EvaluationContext context) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    if (!text.equals(lastText)) {
      lastKey = text.length() < LONG_TEXT_CHARACTERS ? sortKey(text) : cachedSortKey(text, context);
      lastText = text;
    }
    byte[] order = lastKey;
    if (text.isEmpty() || (!deterministic && Arrays.equals(order, keyOfEmptyText))) {
      return ExtendedValues.of(new byte[0], utf8);
    }
    return ExtendedValues.of(
        deterministic
            ? ByteBuffer.allocate(order.length + utf8.length).put(order).put(utf8).array()
            : order,
        utf8);
  }
}
