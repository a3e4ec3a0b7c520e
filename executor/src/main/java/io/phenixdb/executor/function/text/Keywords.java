package io.phenixdb.executor.function.text;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The words that PostgreSQL does not take for every name unless they are quoted. Stateless. */
public final class Keywords {
  private static final Set<String> RESERVED =
      words(
          """
          all analyse analyze and any array as asc asymmetric both case cast check collate column
          constraint create current_catalog current_date current_role current_time current_timestamp
          current_user default deferrable desc distinct do else end except false fetch for foreign from
          grant group having in initially intersect into lateral leading limit localtime localtimestamp
          not null offset on only or order placing primary references returning select session_user
          some symmetric table then to trailing true union unique user using variadic when where window
          with
          """);

  private static final Set<String> OF_FUNCTIONS =
      words(
          """
          authorization binary collation concurrently cross current_schema freeze full ilike inner is
          isnull join left like natural notnull outer overlaps right similar tablesample verbose
          """);

  private static final Set<String> OF_COLUMNS =
      words(
          """
          between bigint bit boolean char character coalesce dec decimal exists extract float greatest
          grouping inout int integer interval least national nchar none normalize nullif numeric out
          overlay position precision real row setof smallint substring time timestamp treat trim values
          varchar xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi
          xmlroot xmlserialize xmltable
          """);

  private static final Set<String> NEED_AS =
      words(
          """
          array as char character create except fetch for from grant group having intersect into isnull
          limit notnull offset on order overlaps precision returning to union where window with
          """);

  private Keywords() {}

  private static Set<String> words(String text) {
    return Set.of(text.strip().split("\\s+"));
  }

  static boolean contains(String word) {
    return RESERVED.contains(word) || OF_FUNCTIONS.contains(word) || OF_COLUMNS.contains(word);
  }

  /** The rows of {@code pg_get_keywords}. */
  public static List<List<String>> rows() {
    return Stream.of(
            rows(RESERVED, "R", "reserved"),
            rows(OF_FUNCTIONS, "T", "reserved (can be function or type name)"),
            rows(OF_COLUMNS, "C", "unreserved (cannot be function or type name)"))
        .flatMap(rows -> rows)
        .sorted(Comparator.comparing(List::getFirst))
        .toList();
  }

  private static Stream<List<String>> rows(Set<String> words, String code, String description) {
    return words.stream()
        .map(word -> {
          boolean bare = !NEED_AS.contains(word);
          return List.of(
              word,
              code,
              bare ? "t" : "f",
              description,
              bare ? "can be bare label" : "requires AS");
        });
  }
}
