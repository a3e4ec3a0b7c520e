package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SearchIndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.index.text.TextLanguage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * The indexes that a partition has from the relations above it. They are not stored: the catalog
 * lists them under the names that PostgreSQL gives them. A dump creates each of them again.
 */
public final class InheritedIndexes {
  /** PostgreSQL cuts the names that it makes to this length. */
  public static final int MAX_NAME_LENGTH = 63;

  private static final Pattern SUFFIX = Pattern.compile("_((?:pkey|key|excl|idx)\\d*)$");
  private static final Pattern CALL = Pattern.compile("(?:\\w+\\.)?(\\w+)\\(.*\\)");

  private InheritedIndexes() {}

  /**
   * What an index is, whatever it is called.
   *
   * @param clauses all else that tells it from another one
   */
  private record Shape(
      List<ColumnDefinition> columns,
      @Nullable TextIndexDefinition text,
      @Nullable String condition,
      boolean unique,
      List<?> clauses) {
    static Shape of(TableDefinition table, IndexDefinition index) {
      return new Shape(
          Stream.concat(
                  index.keyColumns(table).stream(),
                  index.traits().included().stream().map(table.columns()::get))
              .toList(),
          null,
          index.condition(table),
          index.unique() || index.isPrimaryKey(),
          List.of(index.unique(), index.hasEqualNulls(table), index.traits()));
    }

    static Shape of(TableDefinition table, SearchIndexDefinition index) {
      String condition = new PartitionConditions(table).conditionOf(index);
      return index instanceof VectorIndexDefinition vectors
          ? new Shape(
              Stream.concat(Stream.of(vectors.column()), vectors.includedColumns().stream())
                  .map(table.columns()::get)
                  .toList(),
              null,
              condition,
              false,
              List.of(vectors.method(), vectors.distance(), vectors.options()))
          : new Shape(
              ((TextIndexDefinition) index).columns().stream().map(table.columns()::get).toList(),
              (TextIndexDefinition) index,
              condition,
              false,
              List.of(((TextIndexDefinition) index).language()));
    }

    /** Whether a partition may have it under a name. That of a primary key has no columns in it. */
    boolean isNamed(String name, QualifiedName partition) {
      return isGenerated(name, partition.name(), words(columns, text))
          && (unique || !name.matches(".*_pkey\\d*"));
    }

    boolean isLike(Shape other) {
      return clauses.equals(other.clauses) && titles().equals(other.titles());
    }

    private List<String> titles() {
      return columns.stream().map(ColumnDefinition::title).toList();
    }
  }

  /**
   * The name of such an index. Where the name of the partition is cut, a number that follows from
   * it keeps the names of its siblings apart.
   *
   * @param suffix pkey, key, excl or idx
   * @param taken tells the names of the partition's other indexes
   */
  public static String name(
      String partition, List<String> columns, String suffix, Predicate<String> taken) {
    int number =
        joined(partition, columns, suffix + "00").startsWith(partition + "_")
            ? 0
            : 1 + (int) (ObjectIds.named(0, partition, 0) % 999_983);
    String name;
    do {
      name = joined(partition, columns, suffix + (number == 0 ? "" : number));
      number++;
    } while (taken.test(name));
    return name;
  }

  /** Whether a name ends as those of such indexes do. */
  public static boolean hasSuffix(String name) {
    return name.indexOf('_') >= 0 && SUFFIX.matcher(name).find();
  }

  /** Whether a name is one that an index over some columns of a partition may be given. */
  public static boolean isGenerated(String name, String partition, List<String> columns) {
    Matcher suffix = SUFFIX.matcher(name);
    return suffix.find() && name.equals(joined(partition, columns, suffix.group(1)));
  }

  private static String joined(String partition, List<String> columns, String suffix) {
    StringBuilder first = new StringBuilder(partition);
    StringBuilder second = new StringBuilder();
    if (!suffix.startsWith("pkey")) {
      columns.forEach(word -> second.append('_').append(word));
    }
    while (first.length() + second.length() + suffix.length() >= MAX_NAME_LENGTH) {
      StringBuilder longer = first.length() >= second.length() ? first : second;
      longer.setLength(longer.length() - 1);
    }
    return first + second.toString() + "_" + suffix;
  }

  /** The names of the columns of an index: a call is named after its function. */
  public static List<String> words(
      List<ColumnDefinition> columns, @Nullable TextIndexDefinition text) {
    if (text != null && !text.language().equals(TextLanguage.TSVECTOR.title())) {
      return List.of("to_tsvector");
    }
    List<String> words = new ArrayList<>();
    for (ColumnDefinition column : columns) {
      Matcher call = CALL.matcher(column.title());
      String word =
          !column.isHidden()
              ? column.name()
              : call.matches() && !call.group(1).equals("CAST")
                  ? call.group(1).toLowerCase(Locale.ROOT)
                  : "expr";
      words.add(Naming.free(word, words::contains));
    }
    return words;
  }

  /**
   * Plans a statement that creates an index. It is skipped if it names a partition that inherits
   * such an index, unless the partition is to have a second one under a name of the user's.
   *
   * @param planner plans the statement, and the same for the whole table
   */
  public static <S extends Statement> Command plan(
      DdlScope scope,
      S statement,
      SqlIdentifier relation,
      @Nullable SqlIdentifier name,
      Function<S, Command> planner) {
    if (name == null
        || !(PartitionedRelation.partition(relation, scope)
            instanceof PartitionedRelation partition)) {
      return planner.apply(statement);
    }
    Shape wanted =
        created(partition.table(), planner.apply(onTable(statement, relation, partition)));
    if (wanted != null && inherits(partition, wanted, scope.catalog())) {
      if (wanted.isNamed(CatalogNames.last(name), partition.name())) {
        return DdlScope.changed(statement.title(), List.of());
      } else if (wanted.condition() != null
          || partition.path().stream().anyMatch(Partitioning.Partition::isDefault)) {
        return DdlScope.ignored(
            statement.title(), "partition \"" + partition.name().name() + "\" has such an index");
      }
    }
    return planner.apply(statement);
  }

  /** The name of the stored index or key that a partition has under a name, or null. */
  public static @Nullable QualifiedName origin(QualifiedName name, Catalog catalog) {
    if (!hasSuffix(name.name())) {
      return null;
    }
    String start = name.name().substring(0, 1);
    for (ViewDefinition view :
        catalog
            .views()
            .subMap(
                new QualifiedName(name.schema(), start),
                new QualifiedName(name.schema(), start + Character.MAX_VALUE))
            .values()) {
      if (catalog.partitioned(view.id()) instanceof TableDefinition table) {
        for (Map.Entry<QualifiedName, Shape> stored : shapes(table, catalog).entrySet()) {
          if (stored.getValue().isNamed(name.name(), view.name())) {
            return stored.getKey();
          }
        }
      }
    }
    return null;
  }

  /** The indexes that are stored with a table, and then its keys. */
  private static Map<QualifiedName, Shape> shapes(TableDefinition table, Catalog catalog) {
    Map<QualifiedName, Shape> all = new LinkedHashMap<>();
    catalog.indexesOf(table.id()).forEach(index -> all.put(index.name(), Shape.of(table, index)));
    SearchIndexDefinition.allOf(table.id(), catalog)
        .forEach(index -> all.put(index.name(), Shape.of(table, index)));
    for (KeyDefinition key : table.declaredKeys()) {
      all.putIfAbsent(
          new QualifiedName(table.name().schema(), key.name()),
          new Shape(
              key.columns().stream().map(table.columns()::get).toList(),
              null,
              null,
              true,
              List.of(key)));
    }
    return all;
  }

  @SuppressWarnings({"unchecked", "ReferenceEquality"})
  private static <S extends Statement> S onTable(
      S statement, SqlIdentifier relation, PartitionedRelation partition) {
    SqlShuttle names =
        new SqlShuttle() {
          @Override
          public SqlNode visit(SqlIdentifier name) {
            return name == relation ? Trees.name(partition.table().name()) : name;
          }
        };
    return (S) Objects.requireNonNull(statement.accept(names));
  }

  /** The index that a command creates, or null. */
  private static @Nullable Shape created(TableDefinition before, Command command) {
    List<CatalogChange> changes =
        switch (command) {
          case Command.ChangeCatalog change -> change.changes();
          case Command.ChangeAndFill fill -> fill.changes();
          default -> List.of();
        };
    if (changes.isEmpty()) {
      return null;
    }
    TableDefinition table =
        changes.getFirst() instanceof CatalogChange.AlterTable alter ? alter.table() : before;
    return switch (changes.getLast()) {
      case CatalogChange.CreateIndex create -> Shape.of(table, create.index());
      case CatalogChange.CreateVectorIndex create -> Shape.of(table, create.index());
      case CatalogChange.CreateTextIndex create -> Shape.of(table, create.index());
      default -> null;
    };
  }

  private static boolean inherits(PartitionedRelation partition, Shape wanted, Catalog catalog) {
    TableDefinition table = partition.table();
    List<@Nullable String> conditions = new ArrayList<>();
    conditions.add(wanted.condition());
    if (wanted.condition() == null) {
      partition.path().reversed().stream()
          .skip(1)
          .forEach(
              above -> conditions.add(new PartitionConditions(table).canonical(above.viewId())));
    }
    return shapes(table, catalog).values().stream()
        .anyMatch(other -> other.isLike(wanted) && conditions.contains(other.condition()));
  }
}
