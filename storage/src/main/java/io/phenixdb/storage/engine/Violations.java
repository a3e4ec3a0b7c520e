package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.error.Violation;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL's words for each kind of violated constraint. Stateless. */
public final class Violations {
  private static final int MAX_FIELD_BYTES = 64;

  private Violations() {}

  /**
   * The values that one row has in some columns of a table.
   *
   * @param values one row each
   */
  public record Key(TableDefinition table, List<Integer> ordinals, List<ColumnVector> values) {
    /** Copies a row of some vectors, one for each ordinal. */
    public static Key of(
        TableDefinition table, List<Integer> ordinals, ColumnVector[] columns, int row) {
      return new Key(
          table,
          ordinals,
          Arrays.stream(columns).map(column -> column.gather(new int[] {row}, 1)).toList());
    }

    private static Key ofRow(TableDefinition table, List<Integer> ordinals, Batch rows, int row) {
      return of(
          table, ordinals, ordinals.stream().map(rows::column).toArray(ColumnVector[]::new), row);
    }

    private IntStream shown() {
      return IntStream.range(0, ordinals.size())
          .filter(i -> !table.columns().get(ordinals.get(i)).isIndexCondition());
    }

    private String names(boolean quoted) {
      return shown()
          .mapToObj(i -> name(ordinals.get(i), quoted))
          .collect(Collectors.joining(", ", "(", ")"));
    }

    private String name(int ordinal, boolean quoted) {
      ColumnDefinition column = table.columns().get(ordinal);
      if (column.isHidden()) {
        return KeyText.PRINTER.postgresExpression(PartialIndexKeys.title(table, ordinal));
      }
      return quoted ? KeyText.PRINTER.postgresName(column.name()) : column.name();
    }

    private String texts(ZoneId zone, boolean clipped) {
      return shown()
          .mapToObj(i -> KeyText.postgres(values.get(i), 0, zone))
          .map(text -> clipped ? clipped(text) : text)
          .collect(Collectors.joining(", ", "(", ")"));
    }

    private String text(ZoneId zone, boolean quoted) {
      return names(quoted) + "=" + texts(zone, false);
    }

    private Violation.Detail detail(Function<ZoneId, String> text, @Nullable String withoutValues) {
      return new Violation.Detail(table.name().schema(), table.name().name(), text, withoutValues);
    }
  }

  private static String clipped(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= MAX_FIELD_BYTES) {
      return text;
    }
    int end = MAX_FIELD_BYTES;
    while ((bytes[end] & 0xC0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8) + "...";
  }

  private static String quoted(String name) {
    return '"' + name + '"';
  }

  private static String quoted(TableDefinition table) {
    return quoted(table.name().name());
  }

  /** A unique key. */
  public static Violation duplicate(String constraint, Key key) {
    return new Violation(
        "duplicate key value violates unique constraint " + quoted(constraint),
        key.detail(zone -> "Key " + key.text(zone, true) + " already exists.", null),
        new Violation(
            "could not create unique index " + quoted(constraint),
            key.detail(
                zone -> "Key " + key.text(zone, true) + " is duplicated.", "Duplicate keys exist."),
            null));
  }

  /** An exclusion constraint. */
  public static Violation conflict(String constraint, Key key, Key other) {
    return new Violation(
        "conflicting key value violates exclusion constraint " + quoted(constraint),
        key.detail(
            zone ->
                "Key %s conflicts with existing key %s."
                    .formatted(key.text(zone, true), other.text(zone, true)),
            "Key conflicts with existing key."),
        new Violation(
            "could not create exclusion constraint " + quoted(constraint),
            key.detail(
                zone ->
                    "Key %s conflicts with key %s."
                        .formatted(key.text(zone, true), other.text(zone, true)),
                "Key conflicts exist."),
            null));
  }

  /** A foreign key whose referencing row has no parent. */
  public static Violation missingParent(
      ForeignKeyDefinition constraint, Key key, TableDefinition parent) {
    return new Violation(
        ofChild(constraint, key.table()),
        reference(constraint, key, "is not present in table " + quoted(parent)),
        null);
  }

  /** A foreign key with MATCH FULL whose columns are partly NULL. */
  public static Violation mixedNulls(ForeignKeyDefinition constraint, TableDefinition child) {
    String rule = "MATCH FULL does not allow mixing of null and nonnull key values.";
    return new Violation(
        ofChild(constraint, child),
        new Violation.Detail(child.name().schema(), child.name().name(), _ -> rule, rule),
        null);
  }

  private static String ofChild(ForeignKeyDefinition constraint, TableDefinition child) {
    return "insert or update on table %s violates foreign key constraint %s"
        .formatted(quoted(child), quoted(constraint.name()));
  }

  /** A foreign key whose referenced row has children. */
  public static Violation stillReferenced(
      ForeignKeyDefinition constraint, Key key, TableDefinition child) {
    return new Violation(
        "update or delete on table %s violates foreign key constraint %s on table %s"
            .formatted(quoted(key.table()), quoted(constraint.name()), quoted(child)),
        reference(constraint, key, "is still referenced from table " + quoted(child)),
        null);
  }

  /** A foreign key that compares sort keys does not have the values at hand. */
  private static Violation.Detail reference(
      ForeignKeyDefinition constraint, Key key, String fault) {
    String withoutValues = "Key " + fault + ".";
    boolean known =
        constraint.sortKeyColumns() == null
            || key.values().stream().allMatch(value -> value.type().isNumeric());
    return key.detail(
        zone -> known ? "Key " + key.text(zone, false) + " " + fault + "." : withoutValues,
        withoutValues);
  }

  /**
   * A NOT NULL constraint.
   *
   * @param rows with all columns of the table, or null if they are not at hand
   */
  public static Violation nullValue(
      TableDefinition table, String column, @Nullable Batch rows, int row) {
    return new Violation(
        "null value in column %s of relation %s violates not-null constraint"
            .formatted(quoted(column), quoted(table)),
        rows == null ? null : failingRow(table, rows, row),
        storedNull(table, column));
  }

  /** A NOT NULL constraint that is being added. */
  public static Violation storedNull(TableDefinition table, String column) {
    return Violation.of(
        "column %s of relation %s contains null values".formatted(quoted(column), quoted(table)));
  }

  /** A check constraint. */
  public static Violation check(TableDefinition table, String constraint, Batch rows, int row) {
    return new Violation(
        "new row for relation %s violates check constraint %s"
            .formatted(quoted(table), quoted(constraint)),
        failingRow(table, rows, row),
        Violation.of(
            "check constraint %s of relation %s is violated by some row"
                .formatted(quoted(constraint), quoted(table))));
  }

  /** The CHECK OPTION of a view over a table. */
  public static Violation checkOption(TableDefinition table, String view, Batch rows, int row) {
    return new Violation(
        "new row violates check option for view " + quoted(view),
        failingRow(table, rows, row),
        null);
  }

  /** The bound of a partition of a table. */
  public static Violation outsidePartition(
      TableDefinition table, String partition, Batch rows, int row) {
    return new Violation(
        "new row for relation %s violates partition constraint".formatted(quoted(partition)),
        failingRow(table, rows, row),
        null);
  }

  /** A row that fits no partition. A key with expressions is not shown. */
  public static Violation noPartition(
      TableDefinition table, List<Integer> keyOrdinals, Batch rows, int row) {
    String message = "no partition of relation %s found for row".formatted(quoted(table));
    if (keyOrdinals.contains(-1)) {
      return Violation.of(message);
    }
    Key key = Key.ofRow(table, keyOrdinals, rows, row);
    return new Violation(
        message,
        key.detail(
            zone ->
                "Partition key of the failing row contains %s = %s."
                    .formatted(key.names(true), key.texts(zone, true)),
            null),
        null);
  }

  private static Violation.Detail failingRow(TableDefinition table, Batch rows, int row) {
    Key all =
        Key.ofRow(
            table,
            IntStream.range(0, table.columns().size())
                .filter(i -> !table.columns().get(i).isHidden())
                .boxed()
                .toList(),
            rows,
            row);
    return all.detail(zone -> "Failing row contains " + all.texts(zone, true) + ".", null);
  }
}
