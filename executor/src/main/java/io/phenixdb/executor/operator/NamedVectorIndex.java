package io.phenixdb.executor.operator;

import io.phenixdb.executor.expression.VectorIndexProbe;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.VectorReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** A vector index that a function names, under a transaction. */
record NamedVectorIndex(VectorReader reader, DataType vectorType) implements VectorIndexProbe {
  /** Finds an index by its name, with or without a schema; 42704 when there is none. */
  static NamedVectorIndex of(String name, String currentSchema, Transaction transaction) {
    int dot = name.indexOf('.');
    String schema = dot < 0 ? currentSchema : name.substring(0, dot);
    VectorIndexDefinition index =
        transaction.catalog().vectorIndex(new QualifiedName(schema, name.substring(dot + 1)));
    TableDefinition table = index == null ? null : transaction.catalog().table(index.tableId());
    if (index == null || table == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "there is no vector index \"" + name + "\"");
    }
    return new NamedVectorIndex(
        transaction.read(index), table.columns().get(index.column()).type());
  }

  @Override
  public double recall(float[] query, int count) {
    return reader.recall(query, count);
  }
}
