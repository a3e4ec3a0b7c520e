package io.phenixdb.migration.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A table of the source and its counterpart in the target. Immutable; compared by identity. */
public final class Table {
  private static final int SHOWN_CHARACTERS = 60;

  private final TableName source;
  private final TableName target;
  private final List<Column> declared;
  private final Shape shape;
  private final List<Column> columns;
  private final int[] key;

  /**
   * What defines a table beside its columns.
   *
   * @param keyName the name of the primary key constraint, or empty
   * @param key the target's names of the primary key's columns
   * @param keyTiming its {@code DEFERRABLE} clause with a leading space, or empty
   * @param suffix what follows the columns in {@code CREATE TABLE}
   * @param partitions all partitions, each after its parent
   */
  public record Shape(
      String keyName,
      List<String> key,
      String keyTiming,
      String suffix,
      List<Partition> partitions) {
    public static Shape withKey(List<String> key) {
      return new Shape("", key, "", "", List.of());
    }
  }

  /**
   * A partition and the statement that creates it.
   *
   * @param leaf whether it stores rows itself
   * @param sameRows whether its bounds select the same rows in the target
   */
  public record Partition(TableName name, String sql, boolean leaf, boolean sameRows) {}

  public Table(TableName source, TableName target, List<Column> declared, Shape shape) {
    this(source, target, declared, shape, declared.stream().filter(c -> !c.isGenerated()).toList());
  }

  private Table(
      TableName source,
      TableName target,
      List<Column> declared,
      Shape shape,
      List<Column> columns) {
    this.source = source;
    this.target = target;
    this.declared = List.copyOf(declared);
    this.shape = shape;
    this.columns = List.copyOf(columns);
    int[] positions = positions(shape.key());
    this.key =
        Arrays.stream(positions).allMatch(position -> position >= 0) ? positions : new int[0];
  }

  public Table withDeclared(List<Column> changed) {
    return new Table(source, target, changed, shape);
  }

  /** The same table, with rows that include the generated columns. */
  public Table withGeneratedValues() {
    return new Table(source, target, declared, shape, inTarget());
  }

  /** The same table, with rows that have only the columns with these target names. */
  public Table withOnly(Collection<String> names) {
    return new Table(
        source,
        target,
        declared,
        shape,
        declared.stream().filter(column -> names.contains(column.name())).toList());
  }

  public Shape shape() {
    return shape;
  }

  private List<Column> inTarget() {
    return declared.stream().filter(column -> !column.isLeftOut()).toList();
  }

  public TableName source() {
    return source;
  }

  public TableName target() {
    return target;
  }

  public List<Partition> partitions() {
    return shape.partitions();
  }

  /** The source's relations that store the rows. */
  public List<TableName> leaves() {
    return shape.suffix().startsWith("PARTITION BY")
        ? partitions().stream().filter(Partition::leaf).map(Partition::name).toList()
        : List.of(source);
  }

  /** All columns of the source, including generated ones. */
  public List<Column> declared() {
    return declared;
  }

  /** The columns that a {@link Row} of this table has. */
  public List<Column> columns() {
    return columns;
  }

  public List<String> columnNames() {
    return columns.stream().map(Column::name).toList();
  }

  /** The positions in a row of columns with these target names, or -1. */
  public int[] positions(List<String> names) {
    return names.stream().mapToInt(columnNames()::indexOf).toArray();
  }

  public boolean hasKey() {
    return key.length > 0;
  }

  /** The positions of the columns that identify a row: the key, or all without a key. */
  public int[] identifying() {
    return hasKey() ? key.clone() : IntStream.range(0, columns.size()).toArray();
  }

  /** The values that identify a row. */
  public Row identity(Row row) {
    return hasKey() ? row.select(key) : row;
  }

  /** {@code ONLY}, unless the rows are in partitions. Children by inheritance are own tables. */
  public String only() {
    return partitions().isEmpty() ? "ONLY " : "";
  }

  /** The statement that creates the table in the target. */
  public String definition() {
    List<String> parts = new ArrayList<>(inTarget().stream().map(Column::definition).toList());
    if (!shape.key().isEmpty()) {
      String name = shape.keyName();
      parts.add(
          (name.isEmpty() ? "" : "CONSTRAINT " + SqlText.identifier(name) + " ")
              + "PRIMARY KEY ("
              + SqlText.identifiers(shape.key())
              + ")"
              + shape.keyTiming());
    }
    return "CREATE TABLE %s (%s) %s"
        .formatted(target.sql(), String.join(", ", parts), shape.suffix());
  }

  /** What must not change on the source during a migration, one fact a line. */
  public List<String> layout() {
    List<String> facts = new ArrayList<>();
    declared.forEach(
        column -> facts.add("column " + column.sourceName() + " " + column.sourceType()));
    facts.add("primary key (" + String.join(", ", shape.key()) + ")");
    partitions().forEach(partition -> facts.add("partition " + partition.name()));
    return facts;
  }

  /** Names a row in a message, as in {@code table film, key (film_id) = (7)}. */
  public String describe(Row row) {
    List<Integer> shown = Arrays.stream(identifying()).boxed().toList();
    return "table %s, %s (%s) = (%s)"
        .formatted(
            source,
            hasKey() ? "key" : "row",
            SqlText.join(shown, position -> columns.get(position).sourceName(), ", "),
            SqlText.join(shown, position -> abbreviate(row.get(position)), ", "));
  }

  /** A value for a message. */
  public static String abbreviate(@Nullable String value) {
    if (value == null) {
      return "NULL";
    }
    return value.length() <= SHOWN_CHARACTERS
        ? value
        : value.substring(0, SHOWN_CHARACTERS) + "...";
  }
}
