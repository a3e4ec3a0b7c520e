package io.phenixdb.sqltests.catalog;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All system relations of one server as one role reads them. Each OID is replaced with the natural
 * key of its row, and each expression tree with its text.
 */
final class Snapshot {
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** As in {@code pg_toast_16390} and in the specific names of routines. */
  private static final Pattern OID_IN_NAME = Pattern.compile("\\d{4,}");

  /** The columns that tell in which table another column's OID is. */
  private static final Map<String, String> CLASS_COLUMNS =
      Map.of("objid", "classid", "refobjid", "refclassid", "objoid", "classoid");

  /** The columns that tell which relation the expressions of a row are about. */
  private static final List<String> SUBJECTS =
      List.of("adrelid", "conrelid", "indrelid", "polrelid", "partrelid");

  /** Where an OID is looked for if PostgreSQL declares no reference. */
  private static final List<String> USUAL_TARGETS =
      List.of("pg_class", "pg_database", "pg_roles", "pg_foreign_server", "pg_user_mapping");

  private final Reference reference;
  private final @Nullable Snapshot typed;
  private final Map<String, Answer> answers = new HashMap<>();
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, Map<String, List<String>>> byOid = new HashMap<>();

  /**
   * Reads a server. Its values are taken for the types that they have in another snapshot, if any.
   */
  Snapshot(Reference reference, Connection connection, @Nullable Snapshot typed) {
    this.typed = typed;
    this.reference = reference;
    reference.relations().keySet().forEach(name -> answers.put(name, read(connection, name)));
  }

  private String type(String relation, Answer answer, int position) {
    Answer model = typed == null ? answer : typed.raw(relation);
    int other = model.columns().indexOf(answer.columns().get(position));
    return other < 0 ? answer.types().get(position) : model.types().get(other);
  }

  private Answer read(Connection connection, String relation) {
    Answer all = Answer.of(connection, "SELECT * FROM " + relation);
    if (all.failed()
        || !(typed == null ? all : typed.raw(relation)).types().contains("pg_node_tree")) {
      return all;
    }
    String subject =
        SUBJECTS.stream()
            .filter(all.columns()::contains)
            .findFirst()
            .orElse(relation.equals("pg_class") ? "oid" : "0");
    List<String> items = new ArrayList<>();
    for (int i = 0; i < all.columns().size(); i++) {
      String column = '"' + all.columns().get(i) + '"';
      // pg_get_expr takes no statements, and no conditions of two rows.
      boolean printable = !column.matches("\"(ev_action|ev_qual|tgqual|prosqlbody)\"");
      items.add(
          !type(relation, all, i).equals("pg_node_tree")
              ? column
              : printable
                  ? "pg_get_expr(" + column + ", " + subject + ")"
                  : column + " IS NOT NULL");
    }
    return all.withRows(
        Answer.rows(connection, "SELECT " + String.join(", ", items) + " FROM " + relation));
  }

  private Answer raw(String relation) {
    return Objects.requireNonNull(answers.get(relation), relation);
  }

  /** A relation with names for its OIDs. */
  Answer named(String relation) {
    Answer answer = raw(relation);
    List<List<String>> rows = new ArrayList<>();
    answer.rows().forEach(row -> rows.add(new ArrayList<>(row)));
    for (int i = 0; i < answer.columns().size(); i++) {
      String column = answer.columns().get(i);
      if (holdsOids(relation, i) || column.endsWith("name")) {
        for (int row = 0; row < rows.size(); row++) {
          rows.get(row).set(i, value(relation, answer.rows().get(row), column));
        }
      }
    }
    return answer.withRows(rows);
  }

  private boolean holdsOids(String relation, int position) {
    return List.of("oid", "_oid", "oidvector").contains(type(relation, raw(relation), position));
  }

  private String value(String relation, List<String> row, String column) {
    Answer answer = raw(relation);
    int position = answer.columns().indexOf(column);
    String text = row.get(position);
    if (!holdsOids(relation, position)) {
      return OID_IN_NAME.matcher(text).replaceAll("oid");
    }
    String target =
        column.equals("oid")
            ? relation
            : CLASS_COLUMNS.get(column) instanceof String other && answer.columns().contains(other)
                ? value(relation, row, other).replace(".pg_catalog", "")
                : reference.targets().get(relation + "." + column);
    String name = names.get(target + " " + text);
    if (name == null) {
      name =
          NUMBER
              .matcher(text)
              .replaceAll(oid -> Matcher.quoteReplacement(name(target, oid.group())));
      names.put(target + " " + text, name);
    }
    return name;
  }

  private String name(@Nullable String target, String oid) {
    if (oid.equals("0")) {
      return oid;
    }
    for (String each : target == null ? USUAL_TARGETS : List.of(target)) {
      String table = each.equals("pg_authid") ? "pg_roles" : each;
      if (answers.containsKey(table) && rowsByOid(table).get(oid) instanceof List<String> row) {
        return key(table)
            .map(column -> value(table, row, column))
            .filter(part -> !part.equals("0") && !part.isEmpty())
            .collect(Collectors.joining("."));
      }
    }
    return "unlisted";
  }

  private Stream<String> key(String table) {
    List<String> columns = Objects.requireNonNull(reference.relations().get(table));
    return columns.isEmpty() || columns.contains("oid")
        ? raw(table).columns().stream().filter(column -> !column.equals("oid")).limit(1)
        : columns.stream();
  }

  private Map<String, List<String>> rowsByOid(String table) {
    return byOid.computeIfAbsent(
        table,
        _ -> {
          int position = raw(table).columns().indexOf("oid");
          return position < 0
              ? Map.of()
              : raw(table).rows().stream()
                  .collect(Collectors.toMap(row -> row.get(position), row -> row));
        });
  }
}
