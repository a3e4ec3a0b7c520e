package io.phenixdb.server.console;

import io.phenixdb.parser.text.TokenCursor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a dump's tables. The table takes all rows itself, and a view with the
 * partition's name shows those that the partition would have. Confined to one thread.
 */
final class Partitions {

  private final Map<String, String> keys = new HashMap<>();

  /** The table of each partition. A partition's keys and indexes are those of its table. */
  private final Map<String, String> tables = new HashMap<>();

  /** What to run in the place of a statement: itself for most, several, or none. */
  List<String> adapted(DumpStatement what, String sql) {
    TokenCursor rest = what.rest(sql);
    String name = sql.substring(what.nameStart(), what.restStart());
    if (what.is("CREATE", "TABLE")) {
      return rest.take("PARTITION", "OF")
          ? attached(name, rest.writtenName(), rest).toList()
          : List.of(withoutKey(what, sql, rest));
    }
    if (what.is("ALTER", "TABLE") && rest.take("ATTACH", "PARTITION")) {
      String partition = rest.writtenName();
      return Stream.concat(Stream.of("DROP TABLE " + partition), attached(partition, name, rest))
          .toList();
    }
    String table = tables.get(what.name());
    if (table != null && (what.verb().equals("COPY") || what.verb().equals("INSERT"))) {
      return List.of(sql.substring(0, what.nameStart()) + table + sql.substring(what.restStart()));
    }
    if (what.is("CREATE", "INDEX") && rest.take("ON")) {
      rest.skip("ONLY");
      return tables.containsKey(DumpStatement.plain(rest.writtenName())) ? List.of() : List.of(sql);
    }
    return table != null && what.verb().equals("ALTER") ? List.of() : List.of(sql);
  }

  private String withoutKey(DumpStatement what, String sql, TokenCursor rest) {
    String columns = rest.parenthesized();
    int end = what.restStart() + rest.offset();
    if (columns == null || !rest.take("PARTITION", "BY")) {
      return sql;
    }
    String unused = rest.writtenName();
    keys.put(what.name(), Objects.requireNonNullElse(rest.parenthesized(), ""));
    return sql.substring(0, end).stripTrailing();
  }

  /** The statement that creates the view of a partition, if it has one. */
  private Stream<String> attached(String partition, String table, TokenCursor bounds) {
    tables.put(DumpStatement.plain(partition), table);
    String key = keys.getOrDefault(DumpStatement.plain(table), "");
    return Stream.ofNullable(key.contains(",") ? null : condition(key, bounds))
        .map(rows -> "CREATE VIEW " + partition + " AS SELECT * FROM " + table + " WHERE " + rows);
  }

  /** Null for the default partition and for hash partitions. */
  private static @Nullable String condition(String key, TokenCursor bounds) {
    if (bounds.take("FOR", "VALUES", "IN")) {
      return key + " IN (" + bounds.parenthesized() + ")";
    }
    String from = bounds.take("FOR", "VALUES", "FROM") ? bounds.parenthesized() : null;
    String to = bounds.take("TO") ? bounds.parenthesized() : null;
    if (from == null || to == null) {
      return null;
    }
    String least = from.equalsIgnoreCase("MINVALUE") ? "" : key + " >= " + from;
    String most = to.equalsIgnoreCase("MAXVALUE") ? "" : key + " < " + to;
    String both = least + (least.isEmpty() || most.isEmpty() ? "" : " AND ") + most;
    return both.isEmpty() ? "TRUE" : both;
  }
}
