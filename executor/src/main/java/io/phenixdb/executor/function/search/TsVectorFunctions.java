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
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.TextAnalyzer;
import io.phenixdb.storage.index.text.WordList;
import io.phenixdb.storage.runtime.memory.Caches;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Functions that make and change a {@code tsvector}. */
final class TsVectorFunctions {
  private static final Set<String> JSON_KINDS =
      Set.of("string", "numeric", "boolean", "key", "all");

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

  static RowFunction ofText(Arguments args) {
    IntFunction<TextAnalyzer> language = language(args, 1);
    return giving(row -> WordList.of(language.apply(row), args.string(args.count() - 1, row)));
  }

  static RowFunction ofJsonStrings(Arguments args) {
    IntFunction<TextAnalyzer> language = language(args, 1);
    return giving(row ->
        WordList.of(
            language.apply(row), scalars(args.string(args.count() - 1, row), Set.of("string"))));
  }

  /** Arguments: a language, which may be missing; a value of the type; the kinds to index. */
  static RowFunction ofJson(Arguments args, DataType type) {
    IntFunction<TextAnalyzer> language = language(args, 2);
    IntFunction<Set<String>> kinds =
        row -> args.prepared(args.count() - 1, row, TsVectorFunctions::kinds);
    return giving(row -> {
      String json = args.string(args.count() - 2, row);
      JsonText.validate(json);
      return WordList.of(
          language.apply(row),
          scalars(type.equals(DataType.JSONB) ? CanonicalJson.text(json) : json, kinds.apply(row)));
    });
  }

  private static Set<String> kinds(String filter) {
    JsonText.validate(filter);
    List<String> kinds = scalars(filter.toLowerCase(Locale.ROOT), JSON_KINDS);
    if (!JSON_KINDS.containsAll(kinds) || filter.contains("null") || filter.contains("{")) {
      throw Errors.invalidArgument(
          "the filter is a JSON array of \"string\", \"numeric\", \"boolean\", \"key\" and \"all\"");
    }
    return kinds.contains("all") ? JSON_KINDS : Set.copyOf(kinds);
  }

  /** The names and scalars of some kinds in a JSON text, in their order. */
  private static List<String> scalars(String json, Set<String> kinds) {
    JsonText reader = new JsonText(json);
    List<String> texts = new ArrayList<>();
    int at = reader.skipBlanks(0);
    while (at < json.length()) {
      char first = json.charAt(at);
      boolean punctuation = "{}[],:".indexOf(first) >= 0;
      int end = punctuation ? at + 1 : reader.skipValue(at);
      int next = reader.skipBlanks(end);
      String kind =
          switch (first) {
            case '"' -> json.startsWith(":", next) ? "key" : "string";
            case 't', 'f' -> "boolean";
            default -> punctuation || first == 'n' ? "" : "numeric";
          };
      if (kinds.contains(kind)) {
        texts.add(first == '"' ? reader.string(at) : json.substring(at, end));
      }
      at = next;
    }
    return texts;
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
    return (row, out) -> {
      first(args, row).words().forEach(out.elements()::appendString);
      out.endArray();
    };
  }

  static RowFunction cast(Arguments args) {
    return giving(row -> first(args, row));
  }

  static RowFunction weighted(Arguments args) {
    return giving(row ->
        args.count() > 2
            ? first(args, row).withClass(args.string(1, row), texts(args, 2, row, true))
            : first(args, row).withClass(args.string(1, row)));
  }

  static RowFunction stripped(Arguments args) {
    return giving(row -> WordList.of(first(args, row).words()));
  }

  static RowFunction without(Arguments args) {
    boolean one = args.type(1).component() == null;
    return giving(row ->
        first(args, row).without(one ? List.of(args.string(1, row)) : texts(args, 1, row, true)));
  }

  static RowFunction filtered(Arguments args) {
    return giving(row -> first(args, row).filtered(texts(args, 1, row, false)));
  }

  static RowFunction joined(Arguments args) {
    return giving(row -> first(args, row).followedBy(WordList.read(args.string(1, row))));
  }

  static RowFunction length(Arguments args) {
    return (row, out) -> out.appendLong(first(args, row).size());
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
    return (row, out) -> {
      WordList list = WordList.read(args.string(0, row));
      for (String word : list.words()) {
        Map<Integer, Character> places = list.positions(word);
        @Nullable Object[] fields = {
          word.getBytes(StandardCharsets.UTF_8),
          places.isEmpty()
              ? null
              : places.keySet().stream()
                  .map(position -> (long) Math.min(position, Short.MAX_VALUE))
                  .toArray(),
          places.isEmpty()
              ? null
              : places.values().stream()
                  .map(weight -> new byte[] {(byte) weight.charValue()})
                  .toArray()
        };
        BoxedValues.append(out.elements(), RowCodec.box(fields, out.elements().type()));
      }
      out.endArray();
    };
  }
}
