package io.phenixdb.planner.plan.command;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An INSERT of parameters as text. Stateless. */
final class InsertText {
  private InsertText() {}

  /**
   * An INSERT with a parameter for each column; an identity takes its value, as from a dump.
   *
   * @param condition over these columns, which a row must satisfy to be inserted; or null
   */
  static String of(TableDefinition table, List<Integer> columns, @Nullable String condition) {
    boolean always =
        columns.stream().anyMatch(i -> table.columns().get(i).identity() == IdentityKind.ALWAYS);
    return "INSERT INTO "
        + Identifiers.text(table.name().schema())
        + '.'
        + Identifiers.text(table.name().name())
        + columns.stream()
            .map(i -> Identifiers.text(table.columns().get(i).name()))
            .collect(Collectors.joining(", ", " (", ")"))
        + (always ? " OVERRIDING SYSTEM VALUE" : "")
        + (condition == null
            ? " VALUES (" + String.join(", ", Collections.nCopies(columns.size(), "?")) + ")"
            : filtered(table, columns, condition));
  }

  private static String filtered(TableDefinition table, List<Integer> columns, String condition) {
    String row =
        columns.stream()
            .map(table.columns()::get)
            .map(column ->
                "CAST(? AS " + unbounded(column.type()) + ") AS " + Identifiers.text(column.name()))
            .collect(Collectors.joining(", "));
    return " SELECT * FROM (SELECT %s) AS %s WHERE %s"
        .formatted(row, Identifiers.text(table.name().name()), condition);
  }

  /** A cast would cut a string that is too long, where the assignment refuses it. */
  private static DataType unbounded(DataType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR -> DataType.VARCHAR;
      case VARBINARY -> DataType.VARBINARY;
      case ARRAY -> DataType.array(unbounded(Objects.requireNonNull(type.component())));
      default -> type;
    };
  }
}
