package io.phenixdb.sqltests.language;

import io.phenixdb.executor.session.transaction.CursorCommand;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.CreateFunction;
import io.phenixdb.parser.routine.RoutineStatement;
import io.phenixdb.parser.routine.Sql;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlOperator;
import org.jspecify.annotations.Nullable;

/**
 * Counts the statements in whose syntax trees each item occurs. The body of a routine in PL/pgSQL
 * counts for the later statements that call it. Confined to one thread.
 */
public final class Occurrences {
  /** The standard writes these functions without parentheses. */
  private static final String NILADIC = "(current_|local|session_|system_)\\w+|user";

  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<String, Body> routines = new HashMap<>();
  private final Set<String> found = new HashSet<>();
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The statements of one generator, in the order in which they ran. */
  public static Map<String, Integer> in(List<String> statements) {
    Occurrences occurrences = new Occurrences();
    for (String sql : statements) {
      occurrences.found.clear();
      occurrences.visited.clear();
      if (CursorCommand.of(sql) instanceof CursorCommand command) {
        occurrences.visit(command);
      } else {
        // The semicolons after BEGIN ATOMIC are part of one statement.
        (sql.toUpperCase(Locale.ROOT).contains("BEGIN ATOMIC")
                ? List.of(new Sql(sql, 1))
                : Body.split(sql))
            .forEach(each -> occurrences.visit(PhenixParser.parseStatement(each.text())));
      }
      occurrences.found.forEach(item -> occurrences.counts.merge(item, 1, Integer::sum));
    }
    return occurrences.counts;
  }

  private void visit(@Nullable Object part) {
    if (part == null || !visited.add(part)) {
      return;
    }
    for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
      found.add(Item.of(type));
    }
    switch (part) {
      case Enum<?> constant -> found.add(Item.of(constant));
      case Iterable<?> parts -> parts.forEach(this::visit);
      case Map<?, ?> parts -> List.of(parts.keySet(), parts.values()).forEach(this::visit);
      case RoutineStatement.Do block -> visit(Body.ofPlpgsql(block.body()));
      case CreateFunction routine when routine.clauses.procedural() ->
          routines.put(routine.clauses.name().getLast(), Body.ofPlpgsql(routine.clauses.body()));
      case SqlDataTypeSpec type -> visit(type.getTypeNameSpec());
      case SqlLiteral literal -> visit(literal.getValue());
      case SqlIdentifier name when name.isSimple() && isNiladic(name.getSimple()) ->
          found.add(Item.ofFunction(name.getSimple()));
      case SqlOperator operator -> {
        found.add(Item.of(operator));
        found.add(Item.ofFunction(operator.getName()));
        visit(routines.get(operator.getName()));
        visit(operator instanceof SqlFunction function ? function.getSqlIdentifier() : null);
      }
      case SqlCall call -> List.of(call.getOperator(), call.getOperandList()).forEach(this::visit);
      default -> {}
    }
    if (!(part instanceof Enum)) {
      fields(part.getClass()).forEach(field -> visit(value(field, part)));
    }
  }

  private static boolean isNiladic(String name) {
    return name.toLowerCase(Locale.ROOT).matches(NILADIC);
  }

  /** The session reads the statements about cursors itself. */
  static boolean isSyntax(Class<?> type) {
    return type.getName().startsWith(Universe.PARSER) || type.getNestHost() == CursorCommand.class;
  }

  /** The instance fields that our classes of syntax declare. */
  static List<Field> fields(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    for (Class<?> each = type; each != null && isSyntax(each); each = each.getSuperclass()) {
      fields.addAll(List.of(each.getDeclaredFields()));
    }
    fields.removeIf(field -> Modifier.isStatic(field.getModifiers()));
    return fields;
  }

  private static @Nullable Object value(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("cannot read " + field, e);
    }
  }
}
