package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.Notice;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** RAISE and GET DIAGNOSTICS. Stateless. */
final class Raising {
  private Raising() {}

  /**
   * Raises an error or sends a notice.
   *
   * @param handled the error whose handler runs, or null
   */
  static void raise(
      Step.Raise raise,
      Function<Sql, @Nullable String> textOf,
      @Nullable DatabaseException handled,
      RoutineHost host) {
    if (raise.condition() == null && raise.format() == null && raise.options().isEmpty()) {
      throw handled != null ? handled : outsideHandler("RAISE without parameters");
    }
    Map<String, String> options = new HashMap<>();
    raise
        .options()
        .forEach((name, value) -> {
          String text = textOf.apply(value);
          if (text == null) {
            throw new DatabaseException(
                SqlState.NULL_VALUE_NOT_ALLOWED, "the option " + name + " of RAISE cannot be NULL");
          }
          options.put(name, text);
        });
    boolean twoMessages = raise.format() != null && options.containsKey("message");
    if (twoMessages || (raise.condition() != null && options.containsKey("errcode"))) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "RAISE option already specified: " + (twoMessages ? "MESSAGE" : "ERRCODE"));
    }
    boolean error = raise.level().equals("EXCEPTION");
    String usual = error ? "P0001" : raise.level().equals("WARNING") ? "01000" : "00000";
    String condition =
        options.getOrDefault("errcode", Objects.requireNonNullElse(raise.condition(), usual));
    String code = Conditions.code(condition);
    String message =
        raise.format() instanceof Sql format
            ? formatted(requireNonNull(textOf.apply(format)), raise.values().iterator(), textOf)
            : options.getOrDefault("message", condition);
    UnaryOperator<String> option = name -> options.getOrDefault(name, "");
    if (error) {
      throw new DatabaseException(Conditions.state(code), message, 0, 0, options.get("hint"), null)
          .raised(code, options.get("detail"))
          .about(
              new ErrorSubject(
                  option.apply("schema"),
                  option.apply("table"),
                  option.apply("column"),
                  option.apply("constraint")))
          .ofType(options.get("datatype"));
    }
    host.notice(
        new Notice(raise.level(), code, message, option.apply("detail"), option.apply("hint")));
  }

  private static String formatted(
      String format, Iterator<Sql> values, Function<Sql, @Nullable String> textOf) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < format.length(); i++) {
      if (format.charAt(i) != '%') {
        text.append(format.charAt(i));
      } else if (format.startsWith("%%", i)) {
        text.append(format.charAt(++i));
      } else {
        text.append(Objects.toString(textOf.apply(values.next()), "<NULL>"));
      }
    }
    return text.toString();
  }

  /**
   * An item of GET STACKED DIAGNOSTICS.
   *
   * @param context where the error was raised
   */
  static String item(String name, @Nullable DatabaseException handled, Supplier<String> context) {
    if (handled == null) {
      throw outsideHandler("GET STACKED DIAGNOSTICS");
    }
    ErrorSubject subject =
        Objects.requireNonNullElse(handled.subject(), new ErrorSubject("", "", "", ""));
    return switch (name) {
      case "returned_sqlstate" -> handled.code();
      case "message_text" -> String.valueOf(handled.getMessage());
      case "pg_exception_detail" -> Objects.toString(handled.detail(), "");
      case "pg_exception_hint" -> Objects.toString(handled.hint(), "");
      case "pg_exception_context" -> context.get();
      case "pg_datatype_name" -> Objects.toString(handled.dataType(), "");
      case "schema_name" -> subject.schema();
      case "table_name" -> subject.table();
      case "column_name" -> subject.column();
      case "constraint_name" -> subject.constraint();
      default -> throw unknownItem(name);
    };
  }

  static DatabaseException unknownItem(String name) {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "GET DIAGNOSTICS has no item " + name);
  }

  private static DatabaseException outsideHandler(String what) {
    return new DatabaseException(
            SqlState.RAISE_EXCEPTION, what + " cannot be used outside an exception handler")
        .raised("0Z002", null);
  }
}
