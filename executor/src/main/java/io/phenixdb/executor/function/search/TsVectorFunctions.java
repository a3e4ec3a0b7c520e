package io.phenixdb.executor.function.search;

import com.github.benmanes.caffeine.cache.LoadingCache;
import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.CanonicalJson;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.StoredWords;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.WordList;
import io.phenixdb.storage.index.text.WordPlaces;
import io.phenixdb.storage.runtime.memory.Caches;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Functions that make and change a {@code tsvector}. */
final class TsVectorFunctions {
  /** All calls share them, because an analyzer keeps a tokenizer for each thread. */
  private static final LoadingCache<String, TextAnalyzer> ANALYZERS =
      Caches.builder().maximumSize(64).build(TextAnalyzer::named);

  private TsVectorFunctions() {}

  /**
   * The analyzer of each row: the first argument names it if there are more than {@code others}.
   */
  static IntFunction<TextAnalyzer> language(Arguments args, int others) {
    return row ->
        args.count() > others ? args.prepared(0, row, TsVectorFunctions::analyzer) : analyzer("");
  }

  /** The analyzer of a configuration; the empty name means English. */
  static TextAnalyzer analyzer(String name) {
    return ANALYZERS.get(name.isEmpty() ? "english" : name);
  }

  private static RowFunction giving(IntFunction<WordList> words) {
    return (row, out) -> out.appendString(words.apply(row).toString());
  }

  private static WordList first(Arguments args, int row) {
    return WordList.read(args.string(0, row));
  }

  /** Reads an argument as words. One that is no TSVECTOR is any text of such a value. */
  static IntFunction<StoredWords> stored(Arguments args, int argument) {
    StoredWords words = new StoredWords();
    if (args.type(argument).equals(DataType.TSVECTOR)) {
      return row ->
          words.read(args.bytes(argument), args.start(argument, row), args.end(argument, row));
    }
    return row -> {
      byte[] key =
          WordList.read(args.string(argument, row)).toString().getBytes(StandardCharsets.UTF_8);
      return words.read(key, 0, key.length);
    };
  }

  /** Writes what becomes of the words of a row. */
  @FunctionalInterface
  private interface Edit {
    void write(StoredWords words, int row, ByteWriter key);
  }

  private static RowFunction editing(Arguments args, Edit edit) {
    IntFunction<StoredWords> words = stored(args, 0);
    ByteWriter key = new ByteWriter(0);
    return (row, out) -> {
      key.clear();
      edit.write(words.apply(row), row, key);
      out.appendKey(key.array(), 0, key.size());
    };
  }

  static RowFunction ofText(Arguments args) {
    IntFunction<TextAnalyzer> language = language(args, 1);
    return giving(row -> WordList.of(language.apply(row), args.string(args.count() - 1, row)));
  }

  static RowFunction ofJsonStrings(Arguments args) {
    IntFunction<TextAnalyzer> language = language(args, 1);
    return giving(row ->
        WordList.of(
            language.apply(row), JsonScalars.STRINGS.in(args.string(args.count() - 1, row))));
  }

  /** Arguments: a language, which may be missing; a value of the type; the kinds to index. */
  static RowFunction ofJson(Arguments args, DataType type) {
    IntFunction<TextAnalyzer> language = language(args, 2);
    return giving(row -> {
      String json = args.string(args.count() - 2, row);
      if (!args.type(args.count() - 2).equals(DataType.JSONB)) {
        JsonText.validate(json);
        json = type.equals(DataType.JSONB) ? CanonicalJson.text(json) : json;
      }
      JsonScalars kinds = args.prepared(args.count() - 1, row, JsonScalars::named);
      return WordList.of(language.apply(row), kinds.in(json));
    });
  }

  static RowFunction ofArray(Arguments args) {
    return giving(row -> {
      List<String> words = texts(args, 0, row, false);
      if (words.contains("")) {
        throw Errors.invalidArgument("a word of a tsvector cannot be empty");
      }
      return WordList.of(words);
    });
  }

  static RowFunction toArray(Arguments args) {
    IntFunction<StoredWords> stored = stored(args, 0);
    return (row, out) -> {
      StoredWords words = stored.apply(row);
      for (int i = 0; i < words.size(); i++) {
        out.elements().appendString(words.word(i));
      }
      out.endArray();
    };
  }

  static RowFunction cast(Arguments args) {
    return giving(row -> first(args, row));
  }

  static RowFunction weighted(Arguments args) {
    return editing(
        args,
        (words, row, key) -> {
          char weightClass = args.prepared(1, row, TsVectorFunctions::weightClass);
          BitSet chosen = args.count() > 2 ? named(words, args, 2, row) : null;
          for (int i = 0; i < words.size(); i++) {
            if (chosen == null || chosen.get(i)) {
              words.copyWithClass(i, weightClass, key);
            } else {
              words.copy(i, key);
            }
          }
        });
  }

  private static char weightClass(String letter) {
    if (letter.length() != 1 || !"ABCDabcd".contains(letter)) {
      throw Errors.invalidArgument("the weight of words is A, B, C or D, not " + letter);
    }
    return Character.toUpperCase(letter.charAt(0));
  }

  /** The indexes of the words that an argument names. It is a text or an array of them. */
  private static BitSet named(StoredWords words, Arguments args, int argument, int row) {
    boolean one = args.type(argument).component() == null;
    BitSet indexes = new BitSet();
    for (String word :
        one ? List.of(args.string(argument, row)) : texts(args, argument, row, true)) {
      int index = words.indexOf(word);
      if (index >= 0) {
        indexes.set(index);
      }
    }
    return indexes;
  }

  static RowFunction stripped(Arguments args) {
    return editing(
        args,
        (words, _, key) -> {
          for (int i = 0; i < words.size(); i++) {
            words.copyWord(i, key);
          }
        });
  }

  static RowFunction without(Arguments args) {
    return editing(
        args,
        (words, row, key) -> {
          BitSet removed = named(words, args, 1, row);
          for (int i = removed.nextClearBit(0); i < words.size(); i = removed.nextClearBit(i + 1)) {
            words.copy(i, key);
          }
        });
  }

  static RowFunction filtered(Arguments args) {
    return editing(
        args,
        (words, row, key) -> {
          StringBuilder letters = new StringBuilder();
          texts(args, 1, row, false).forEach(letter -> letters.append(weightClass(letter)));
          String classes = letters.toString();
          for (int i = 0; i < words.size(); i++) {
            words.copyOfClasses(i, classes, key);
          }
        });
  }

  static RowFunction joined(Arguments args) {
    return giving(row -> first(args, row).followedBy(WordList.read(args.string(1, row))));
  }

  static RowFunction length(Arguments args) {
    IntFunction<StoredWords> words = stored(args, 0);
    return (row, out) -> out.appendLong(words.apply(row).size());
  }

  /** The elements of a text array; a NULL among them is skipped, or raises 22004. */
  private static List<String> texts(Arguments args, int argument, int row, boolean skipNulls) {
    ArrayColumn arrays = args.arrays(argument);
    int array = args.position(argument, row);
    List<String> texts = new ArrayList<>();
    for (int i = arrays.offsets()[array]; i < arrays.offsets()[array + 1]; i++) {
      if (!arrays.elements().isNull(i)) {
        texts.add(((BytesColumn) arrays.elements()).string(i));
      } else if (!skipNulls) {
        throw new DatabaseException(
            SqlState.NULL_VALUE_NOT_ALLOWED, "the array must not hold NULL");
      }
    }
    return texts;
  }

  /** A row for each word, with its positions and their weights; those are NULL if it has none. */
  static RowFunction entries(Arguments args) {
    IntFunction<StoredWords> stored = stored(args, 0);
    return (row, out) -> {
      StoredWords words = stored.apply(row);
      for (int i = 0; i < words.size(); i++) {
        BoxedValues.append(
            out.elements(), RowCodec.box(fields(words.places(i)), out.elements().type()));
      }
      out.endArray();
    };
  }

  private static @Nullable Object[] fields(WordPlaces places) {
    Object[] positions = new Object[places.count()];
    Object[] classes = new Object[positions.length];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = (long) Math.min(places.position(i), Short.MAX_VALUE);
      classes[i] = new byte[] {(byte) places.weightClass(i)};
    }
    return new @Nullable Object[] {
      places.word().getBytes(StandardCharsets.UTF_8),
      positions.length == 0 ? null : positions,
      positions.length == 0 ? null : classes
    };
  }
}
