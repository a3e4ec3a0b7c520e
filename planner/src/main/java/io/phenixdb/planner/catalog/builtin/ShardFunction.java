package io.phenixdb.planner.catalog.builtin;

import static io.phenixdb.planner.catalog.builtin.Declaration.operator;
import static io.phenixdb.planner.catalog.builtin.Parameters.ANY;
import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.INTEGER;

/** The functions behind SHARD_OF and inside of plan fragments. */
public enum ShardFunction implements ScalarFunction {
  /** Argument: a row id; the number of the row's group, which is that of its shard. */
  SHARD_OF(takes(BIGINT).gives(INTEGER).named("$SHARD_OF").hidden()),
  /** In a fragment. Argument: the id of a row within its shard; its id in the whole table. */
  GLOBAL_ROW_ID(operator().varying(Stability.STATEMENT)),
  /**
   * In a fragment. Argument: a constant position, from 1; that value of the gather, which the
   * coordinator has computed. It raises the error that computing the value has raised, if any.
   */
  GATHER_VALUE(operator().varying(Stability.STATEMENT)),

  /** In a fragment. The inverse of {@link #GLOBAL_ROW_ID}. */
  LOCAL_ROW_ID(operator()),
  /**
   * {@link #SHARD_OF} where shards are numbered apart from their groups. Arguments: a row id, the
   * id of its table, and the values of its distribution key if that is hashed.
   */
  SHARD_OF_KEY(
      takes(BIGINT, BIGINT, ANY)
          .repeating()
          .gives(INTEGER)
          .named("$SHARD_OF_KEY")
          .hidden()
          .seesNulls()
          .nullable()
          .varying(Stability.STATEMENT));

  private final Declaration declaration;

  ShardFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }
}
