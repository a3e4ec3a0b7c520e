package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of pg_class: a table, view, index, sequence or property graph. Immutable.
 *
 * @param name with its schema as the catalog knows it
 * @param kind the letter of {@code relkind}
 * @param secured what privileges are granted on, or null
 * @param columns in order; empty for what has none
 * @param table the table or partition that it is, or null
 * @param sql the query of a view, or null
 */
record Relation(
    long oid,
    QualifiedName name,
    char kind,
    @Nullable SecuredObject secured,
    List<Attribute> columns,
    @Nullable TableDefinition table,
    @Nullable String sql,
    @Nullable String comment) {
  static final char TABLE = 'r';
  static final char PARTITIONED_TABLE = 'p';
  static final char PARTITIONED_INDEX = 'I';
  static final char VIEW = 'v';
  static final char MATERIALIZED_VIEW = 'm';
  static final char INDEX = 'i';
  static final char SEQUENCE = 'S';
  static final char GRAPH = 'g';
  static final char COMPOSITE = 'c';
  static final char FOREIGN_TABLE = 'f';

  Relation {
    columns = List.copyOf(columns);
  }

  /** The number of a column; 0 for one that users do not see. */
  int numberOf(String column) {
    for (Attribute attribute : columns) {
      if (attribute.name().equals(column)) {
        return attribute.number();
      }
    }
    return 0;
  }

  /** The id of its object in the catalog, if it has one. */
  long id() {
    return oid - ObjectIds.FIRST_OWN;
  }

  boolean isTable() {
    return kind == TABLE || kind == PARTITIONED_TABLE;
  }

  boolean isIndex() {
    return kind == INDEX || kind == PARTITIONED_INDEX;
  }

  /** The type of its rows, or 0. A row type and its relation have the same OID. */
  long typeOid() {
    return hasRows() || kind == COMPOSITE ? oid : 0;
  }

  /** Whether it has rows of columns, so that there is a type of them. */
  boolean hasRows() {
    return isTable() || kind == VIEW || kind == MATERIALIZED_VIEW || kind == FOREIGN_TABLE;
  }

  /** Whether it has a {@code relfilenode}, which equals its OID. */
  boolean hasStorage() {
    return kind == TABLE || kind == MATERIALIZED_VIEW || kind == INDEX || kind == SEQUENCE;
  }
}
