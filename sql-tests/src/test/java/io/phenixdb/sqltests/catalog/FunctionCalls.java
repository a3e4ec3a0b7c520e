package io.phenixdb.sqltests.catalog;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Compares functions. Each signature is bound without being run. Then the function is called: with
 * the queries of {@code calls.sql}, or, if it takes no arguments and changes nothing, as it is.
 */
record FunctionCalls(List<Call> calls) {
  private record Call(String name, String sql) {}

  private static final String OF_USERS =
      " IN (SELECT oid FROM pg_namespace WHERE nspname IN ('public', 'shop'))) objects";

  private static final Map<String, String> OBJECTS =
      Map.of(
          "$relations",
          "(SELECT oid, relname AS name, relkind, relacl FROM pg_class WHERE relnamespace",
          "$indexes",
          "(SELECT oid, relname AS name FROM pg_class WHERE relkind IN ('i', 'I') AND relnamespace",
          "$functions",
          "(SELECT oid, proname AS name FROM pg_proc WHERE pronamespace",
          "$types",
          "(SELECT oid, typname AS name FROM pg_type WHERE typtype IN ('e', 'd') AND typnamespace");

  /** The calls of the functions that exist. It notes those that are missing or have no call. */
  static FunctionCalls bind(
      List<Reference.Signature> functions,
      String script,
      Connection phenix,
      Differences differences) {
    List<Call> calls = new ArrayList<>();
    Set<String> known = new HashSet<>();
    for (Reference.Signature function : functions) {
      String call = "pg_catalog." + function.name() + "(" + function.nulls() + ")";
      if (Answer.of(phenix, "SELECT " + call + " LIMIT 0").failed()
          && Answer.of(phenix, "SELECT * FROM " + call + " LIMIT 0").failed()) {
        differences.add(
            function.name() + "(" + function.nulls().replace("NULL::", "") + ") is missing");
      } else if (known.add(function.name())
          && function.nulls().isEmpty()
          && !function.isVolatile()
          && !Pattern.compile("(?m)^[a-z_ ]*\\b" + function.name() + "\\b")
              .matcher(script)
              .find()) {
        calls.add(new Call(function.name(), "SELECT * FROM " + call));
      }
    }
    for (String entry : script.replaceAll("(?m)^--.*\n", "").strip().split("\n\n")) {
      List<String> lines = entry.lines().toList();
      String sql = lines.getLast();
      for (Map.Entry<String, String> objects : OBJECTS.entrySet()) {
        sql = sql.replace(objects.getKey(), objects.getValue() + OF_USERS);
      }
      for (String name : lines.getFirst().split(" ")) {
        calls.add(new Call(name, sql.replace("%s", name)));
      }
    }
    calls.forEach(call -> known.remove(call.name()));
    known.forEach(name -> differences.add(name + "() is not called"));
    return new FunctionCalls(calls);
  }

  void compare(Connection postgres, Connection phenix, Differences differences) {
    for (Call call : calls) {
      Answer theirs = result(Answer.of(postgres, call.sql()));
      differences.compare(
          call.name() + "()",
          theirs,
          result(Answer.of(phenix, call.sql())),
          theirs.columns().subList(0, Math.max(0, theirs.columns().size() - 1)));
    }
  }

  private static Answer result(Answer answer) {
    List<String> columns = new ArrayList<>(answer.columns());
    if (!columns.isEmpty()) {
      columns.set(columns.size() - 1, "result");
    }
    return new Answer(answer.state(), columns, answer.types(), answer.rows());
  }
}
