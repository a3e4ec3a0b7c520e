package io.phenixdb.sqltests.expression;

import io.phenixdb.sqltests.generator.Draw;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The ways to call the built-in functions: the signatures that PostgreSQL has for their names, and
 * the lines of {@code calls.txt}. Immutable.
 */
public final class CallForms {
  /** The functions whose results depend on their arguments alone, or on settings too. */
  private static final String SIGNATURES =
      """
      SELECT proname, prokind, pronargs - pronargdefaults, provariadic <> 0,
        ARRAY(SELECT format_type(a, NULL) FROM unnest(proargtypes) a)
      FROM pg_proc p
      WHERE (provolatile = 'i' OR (provolatile = 's' AND pronargs > 0))
        AND NOT EXISTS (SELECT FROM pg_aggregate WHERE aggfnoid = p.oid AND aggkind <> 'n')
      ORDER BY 1, 5
      """;

  /** The size of their results, or their running time, follows from a number. */
  private static final Pattern SIZED =
      Pattern.compile("repeat|[lr]pad|array_fill|generate_series|factorial|set_masklen");

  private static final Map<String, String> SHORT_NAMES =
      Map.of(
          "timestamp with time zone", "timestamptz",
          "timestamp without time zone", "timestamp",
          "time with time zone", "timetz",
          "time without time zone", "time",
          "character", "char(3)",
          "name", "text");

  /** Element types, with their ranges. */
  private static final List<List<String>> FAMILIES =
      List.of(List.of("integer", "int4"), List.of("numeric", "num"), List.of("text", "date"));

  private static final int ROWS = 4;

  /**
   * A way to call a function.
   *
   * @param kinds the types of the arguments, or their lists in {@code arguments.txt}
   * @param own the expression for the engine, with $1, $2, ... or, over rows, the columns a1, a2,
   *     ...
   * @param plain the expression for PostgreSQL
   */
  public record Form(String function, List<String> kinds, String own, String plain) {
    /** Whether the call is that of an aggregate or window function. */
    public boolean isOverRows() {
      return own.matches(".*(\\ba1\\b| OVER ).*");
    }
  }

  /** The queries of one call. */
  record Call(String own, String plain) {}

  private final Map<String, List<String>> values = new HashMap<>();
  private final List<Form> forms = new ArrayList<>();

  /** The forms of some functions. The database of PostgreSQL has the {@link CallObjects}. */
  public CallForms(Set<String> functions, Connection postgres) throws SQLException {
    EdgeValue.BY_TYPE.forEach(
        (type, edges) -> values.put(type, edges.stream().map(EdgeValue::literal).toList()));
    for (List<String> line : FunctionFiles.read("arguments.txt")) {
      String type = line.get(1);
      values.put(
          line.getFirst(),
          line.stream()
              .skip(2)
              .map(text -> type.equals("SQL") ? text : new EdgeValue(0, type, text).literal())
              .toList());
    }
    for (List<String> line : FunctionFiles.read("calls.txt")) {
      List<String> kinds =
          line.get(1).equals("-") ? List.of() : List.of(line.get(1).split(", ", -1));
      for (String name : line.getFirst().split(" ", -1)) {
        String own = line.size() > 2 ? line.get(2) : "#(" + arguments("$", kinds.size()) + ")";
        String plain = line.size() > 3 ? line.get(3) : own;
        forms.add(
            new Form(name, kinds, own.replace("#(", name + "("), plain.replace("#(", name + "(")));
      }
    }
    addSignatures(functions, postgres);
  }

  /** The forms, those of {@code calls.txt} first. */
  public List<Form> forms() {
    return forms;
  }

  /** The kinds of a form's arguments, with integers for the polymorphic types. */
  public static List<String> concreteKinds(Form form) {
    return form.kinds().stream().map(kind -> concrete(kind, FAMILIES.getFirst())).toList();
  }

  /** The constants of a concrete kind, as SQL. */
  public List<String> constants(String kind) {
    return Objects.requireNonNull(values.get(kind), kind);
  }

  private static String arguments(String prefix, int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> prefix + i)
        .collect(Collectors.joining(", "));
  }

  private void addSignatures(Set<String> functions, Connection postgres) throws SQLException {
    try (Statement statement = postgres.createStatement();
        ResultSet rows = statement.executeQuery(SIGNATURES)) {
      while (rows.next()) {
        String name = rows.getString(1);
        List<String> kinds = new ArrayList<>();
        for (Object type : (Object[]) rows.getArray(5).getArray()) {
          String kind = SHORT_NAMES.getOrDefault((String) type, (String) type);
          kinds.add(SIZED.matcher(name).matches() ? "small " + kind : kind);
        }
        kinds.replaceAll(kind -> values.containsKey(kind) ? kind : kind.replace("small ", ""));
        if (rows.getBoolean(4)) {
          kinds.addAll(Collections.nCopies(2, kinds.removeLast().replace("[]", "")));
        }
        if (functions.contains(name)
            && kinds.stream()
                .allMatch(kind -> values.containsKey(concrete(kind, FAMILIES.getFirst())))) {
          for (int count = rows.getInt(3); count <= kinds.size(); count++) {
            forms.add(form(name, rows.getString(2), kinds.subList(0, count)));
          }
        }
      }
    }
  }

  private static Form form(String name, String sort, List<String> kinds) {
    String call =
        "\"%s\"(%s)".formatted(name, arguments(sort.equals("f") ? "$" : "a", kinds.size()));
    call += sort.equals("w") ? " OVER (ORDER BY n)" : "";
    return new Form(name, List.copyOf(kinds), call, call);
  }

  private static String concrete(String kind, List<String> family) {
    return switch (kind) {
      case "anyelement", "anycompatible", "anynonarray" -> family.getFirst();
      case "anyarray", "anycompatiblearray" -> family.getFirst() + "[]";
      case "anyrange" -> family.getLast() + "range";
      case "anymultirange" -> family.getLast() + "multirange";
      case "\"any\"" -> "text";
      default -> kind;
    };
  }

  /** A call with random arguments. A scalar function gets constants, or the columns of one row. */
  Call draw(Form form, Draw draw) {
    List<String> family = draw.of(FAMILIES);
    List<List<String>> choices =
        form.kinds().stream()
            .map(kind ->
                kind.equals("\"any\"")
                    ? draw.of(List.copyOf(EdgeValue.BY_TYPE.keySet()))
                    : concrete(kind, family))
            .map(this::constants)
            .toList();
    boolean overRows = form.isOverRows();
    if (!overRows && (choices.isEmpty() || draw.chance(50))) {
      List<String> constants = choices.stream().map(draw::of).toList();
      IntFunction<String> constant = i -> constants.get(i - 1);
      return new Call(
          "SELECT " + filled(form.own(), constant), "SELECT " + filled(form.plain(), constant));
    }
    String rows =
        IntStream.range(0, overRows ? ROWS : 1)
            .mapToObj(n ->
                choices.stream()
                    .map(each -> ", " + draw.of(each))
                    .collect(Collectors.joining("", "(" + n, ")")))
            .collect(Collectors.joining(", "));
    String from =
        " FROM (VALUES %s) v (n%s)"
            .formatted(rows, choices.isEmpty() ? "" : ", " + arguments("a", choices.size()));
    IntFunction<String> column = i -> "a" + i;
    return new Call(
        "SELECT " + filled(form.own(), column) + from,
        "SELECT " + filled(form.plain(), column) + from);
  }

  /** An expression of a form, with a text in place of each of $1, $2, ... */
  public static String filled(String template, IntFunction<String> argument) {
    return Pattern.compile("\\$(\\d)")
        .matcher(template)
        .replaceAll(
            found -> Matcher.quoteReplacement(argument.apply(Integer.parseInt(found.group(1)))));
  }
}
