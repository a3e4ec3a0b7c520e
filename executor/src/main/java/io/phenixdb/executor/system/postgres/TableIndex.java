package io.phenixdb.executor.system.postgres;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexClauses;
import io.phenixdb.storage.catalog.IndexConstraint;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An index, including one that backs a key constraint. Immutable.
 *
 * @param oid of its relation
 * @param keys what it is over; hidden columns stand for expressions
 * @param included columns that it holds beside them
 * @param kind that of the {@link TableConstraint} that it enforces, or {@link #PLAIN}
 * @param parentOid the index of a partitioned table that it is a part of, or 0
 * @param condition of a partial index in SQL, or null
 * @param vector the vector index that it is, or null
 * @param text the full-text index that it is, or null
 * @param inverted whether its access method is gin
 * @param nullsNotDistinct whether it is unique and NULL equals NULL
 * @param constraint the exclusion constraint or deferrable key that it stands for, or null
 */
public record TableIndex(
    long oid,
    QualifiedName name,
    TableDefinition table,
    List<ColumnDefinition> keys,
    List<ColumnDefinition> included,
    boolean unique,
    char kind,
    @Nullable String condition,
    @Nullable VectorIndexDefinition vector,
    @Nullable TextIndexDefinition text,
    boolean inverted,
    boolean nullsNotDistinct,
    IndexClauses options,
    @Nullable IndexConstraint constraint,
    long parentOid) {
  /** The kind of an index that enforces no constraint. */
  public static final char PLAIN = ' ';

  public TableIndex {
    keys = List.copyOf(keys);
    included = List.copyOf(included);
  }

  /** The same as an index of a partition. */
  TableIndex on(
      TableDefinition partition,
      long otherOid,
      QualifiedName otherName,
      @Nullable String otherCondition,
      char otherKind,
      long parent) {
    return new TableIndex(
        otherOid,
        otherName,
        partition,
        keys,
        included,
        unique,
        otherKind,
        otherCondition,
        vector,
        text,
        inverted,
        nullsNotDistinct,
        options,
        constraint,
        parent);
  }

  boolean primary() {
    return kind == TableConstraint.PRIMARY_KEY;
  }

  /** Whether its entries are in the indexes of partitions. */
  boolean isPartitioned() {
    return PartitionTable.level(table) != null;
  }

  /** Its keys, and then the columns that it includes. */
  List<ColumnDefinition> columns() {
    return Stream.concat(keys.stream(), included.stream()).toList();
  }

  /** The parameters of its WITH clause. */
  Map<String, String> parameters() {
    if (text != null && text.options() instanceof TextOptions analysis) {
      return analysis.written();
    }
    return vector == null ? options.parameters() : vector.options();
  }

  /** Whether its access method is btree. */
  boolean isOrdered() {
    return vector == null && text == null && !inverted && options.method() == null;
  }
}
