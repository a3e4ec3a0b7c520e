package io.phenixdb.sqltests.json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Generates documents whose members keep one kind of values for a while, and queries of them. */
final class RandomDocuments {
  private static final List<List<String>> PATHS =
      List.of(
          List.of("a"),
          List.of("b"),
          List.of("0"),
          List.of("q\"é"),
          List.of("o", "x"),
          List.of("o", "0"),
          List.of("o", "p", "y"));

  /** Each line has the values of one kind, as JSON. */
  private static final List<List<String>> KINDS =
      Stream.of(
              "0;1;2;3;7;-1",
              "5;6;7",
              "7",
              "null",
              "1;2;null;7",
              "1;1.0;1.50;-0.05;2.5;7.000;0.0;0.1",
              "0.1;0.2;0.3;1.5",
              "32767;32768;-32768;7",
              "2147483647;2147483648;1",
              "999999999999999999;-999999999999999999;9007199254740993;7",
              "0.00000000000000001;0.1;9",
              "123456789012345678;0.5;12345678901234567890;1e2",
              "\"x\";\"y\";\"\";\"é\"",
              "\"y\";\"z\";null",
              "\"7\";\"1\";\" 2\"",
              "\"x\";\"a\\\"b\\\\\";\"\\n\\t\";\"null\";\"true\";true",
              "\"x\";\"\\u0001\"",
              "true;false",
              "7;\"7\";7.0;\"x\";null;false",
              "[];[1, 7];[\"x\", \"a\"];[{\"x\": 7}];7",
              "{};{\"x\": 7};7")
          .map(line -> List.of(line.split(";")))
          .toList();

  private static final List<String> TYPES =
      List.of("int", "bigint", "smallint", "numeric", "numeric(6,2)", "float8", "real");
  private static final List<String> COMPARISONS = List.of("=", "=", "<", "<=", ">", ">=", "<>");
  private static final List<String> NUMBERS =
      List.of(
          "0",
          "1",
          "7",
          "-1",
          "5",
          "0.1",
          "0.3::float8",
          "1.5",
          "2.50",
          "-0.05",
          "32767",
          "1000",
          "9007199254740992",
          "'NaN'::numeric");
  private static final List<String> TEXTS =
      List.of("x", "y", "z", "", "7", "7.0", "1.5", "1.50", "true", "null", "a\"b\\", "1000");

  private final SplittableRandom random;
  private final boolean castsJson;
  private final List<Supplier<@Nullable String>> members = new ArrayList<>();
  private List<String> strays = List.of();

  /**
   * A generator.
   *
   * @param castsJson whether queries cast JSONB to numbers, which PostgreSQL allows for other
   *     values
   */
  RandomDocuments(SplittableRandom random, boolean castsJson) {
    this.random = random;
    this.castsJson = castsJson;
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /** Chooses other kinds of values for the next documents. */
  void changeKinds() {
    members.clear();
    for (int i = 0; i < PATHS.size(); i++) {
      List<String> kind = any(KINDS);
      int percent = any(List.of(100, 100, 100, 60, 60, 3));
      Supplier<String> value =
          switch (random.nextInt(10)) {
            case 0 -> () -> Integer.toString(random.nextInt(-3000, 30_000));
            case 1 -> () -> "\"x" + random.nextInt(100_000) + "\"";
            default -> () -> any(kind);
          };
      members.add(() -> random.nextInt(100) < percent ? value.get() : null);
    }
    strays =
        any(
            List.of(
                List.of(),
                List.of(),
                List.of("NULL"),
                List.of("NULL", "'{}'", "'{\"o\": [7, 1]}'", "'{\"o\": \"x\"}'"),
                List.of("'{\"o\": {}}'", "'{\"o\": [{\"x\": 7}]}'"),
                List.of("'[\"a\", 7]'", "'\"a\"'", "'null'")));
  }

  /** A document as an SQL literal. */
  String document() {
    if (!strays.isEmpty() && random.nextInt(10) == 0) {
      return any(strays);
    }
    Map<List<String>, String> values = new LinkedHashMap<>();
    for (int i = 0; i < PATHS.size(); i++) {
      if (members.get(i).get() instanceof String value) {
        values.put(PATHS.get(i), value);
      }
    }
    return "'" + object(values, List.of()) + "'";
  }

  private static String object(Map<List<String>, String> values, List<String> prefix) {
    int depth = prefix.size();
    return values.keySet().stream()
        .filter(path -> path.size() > depth && path.subList(0, depth).equals(prefix))
        .map(path -> path.subList(0, depth + 1))
        .distinct()
        .map(path ->
            quoted(path.getLast())
                + ":"
                + (values.containsKey(path) ? values.get(path) : object(values, path)))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\\\"") + '"';
  }

  private List<String> path() {
    return random.nextInt(12) == 0 ? List.of(any(List.of("o", "none"))) : any(PATHS);
  }

  /** The value of a path in the column {@code doc}, in one of its spellings. */
  private String extracted(List<String> path, boolean asText) {
    String more = asText ? ">" : "";
    String steps =
        path.stream().map(RandomDocuments::quoted).collect(Collectors.joining(",", "'{", "}'"));
    String inner =
        path.subList(0, path.size() - 1).stream()
            .map(name -> " -> '" + name + "'")
            .collect(Collectors.joining());
    return switch (random.nextInt(asText ? 3 : 4)) {
      case 0 -> "(doc #>%s %s)".formatted(more, steps);
      case 3 -> path.stream().collect(Collectors.joining("']['", "(doc)['", "']"));
      default -> "(doc%s ->%s '%s')".formatted(inner, more, path.getLast());
    };
  }

  private String number(List<String> path) {
    return extracted(path, !castsJson || random.nextInt(3) > 0) + "::" + any(TYPES);
  }

  /** An expression over the column {@code doc}. */
  String value() {
    List<String> path = path();
    return switch (random.nextInt(9)) {
      case 0, 1 -> extracted(path, true);
      case 2 -> extracted(path, false);
      case 3, 4 -> number(path);
      case 5 -> "coalesce(%s, %s, '-')".formatted(extracted(path, true), extracted(path(), true));
      case 6 -> "nullif(jsonb_typeof(%s), 'null')".formatted(extracted(path, false));
      default -> condition();
    };
  }

  /** A condition on the column {@code doc}. Only one of its parts can fail. */
  String condition() {
    List<String> path = path();
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> "%s %s %s".formatted(number(path), any(COMPARISONS), any(NUMBERS));
      case 3 -> "%s %s %s".formatted(any(NUMBERS), any(COMPARISONS), number(path));
      case 4 -> number(path) + " BETWEEN 1 AND 7";
      case 5 -> "(%s) %s (%s)".formatted(test(), any(List.of("AND", "OR", "AND NOT")), test());
      default -> test();
    };
  }

  /** A condition that never fails. */
  String test() {
    List<String> path = path();
    String name = path.getFirst();
    return switch (random.nextInt(11)) {
      case 0, 1, 2 -> "%s %s '%s'".formatted(extracted(path, true), any(COMPARISONS), any(TEXTS));
      case 3, 4, 5 -> {
        Map<List<String>, String> wanted = new LinkedHashMap<>();
        wanted.put(path, any(any(KINDS)));
        wanted.put(random.nextInt(3) == 0 ? any(PATHS) : path, any(any(KINDS)));
        yield "doc @> '" + object(wanted, List.of()) + "'";
      }
      case 6 -> "jsonb_exists(doc, '" + name + "')";
      case 7 ->
          "jsonb_exists_%s(doc, ARRAY['a', '%s'])".formatted(any(List.of("any", "all")), name);
      case 8 -> "doc @@ '$.%s == %s'".formatted(quoted(name), any(List.of("7", "\"x\"", "null")));
      case 9 ->
          "%s %s '%s'".formatted(extracted(path, false), any(List.of("=", "@>")), any(any(KINDS)));
      default -> extracted(path, random.nextBoolean()) + " IS NULL";
    };
  }
}
