package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.index.key.IntervalKey;
import java.util.List;

/**
 * The kinds of index that a scan can read. The planner asks what a filter implies for an index that
 * exists, and the advisor asks the same code about one that does not.
 */
public enum IndexMethod {
  ORDERED,
  /** Over the members of JSON, the elements of an array or the trigrams of a text. */
  INVERTED,
  /** Over a range, a network or a period. */
  INTERVAL;

  /** How far a condition narrows the search for a key. */
  public enum Narrowing {
    NONE,
    /** To a list of values, so that a further column of the index can narrow it more. */
    VALUES,
    PART
  }

  /** The method of an index. */
  public static IndexMethod of(TableDefinition table, IndexPrefix index) {
    return index.interval() ? INTERVAL : TableIndexes.isInverted(table, index) ? INVERTED : ORDERED;
  }

  /**
   * What an index over one key would do for a condition.
   *
   * @param key a part of the condition; both read the columns of the table by their ordinals
   */
  public Narrowing narrowing(TableDefinition table, Expression key, Expression condition) {
    int column = table.columns().size();
    Expression overKey =
        Operands.substituted(condition, key, new Expression.Column(column, key.type()));
    KeyCondition implied =
        switch (this) {
          case ORDERED -> new KeyConditions(table, List.of(column)).of(overKey);
          case INVERTED -> new TermConditions(key).of(condition);
          case INTERVAL ->
              IntervalKey.supports(key.type())
                  ? new IntervalConditions(column, 0).of(overKey)
                  : KeyCondition.TRUE;
        };
    if (!KeyConditions.bounds(implied, 0) || mayStartWithWildcard(implied)) {
      return Narrowing.NONE;
    }
    return this == ORDERED && KeyConditions.enumerates(implied, 0)
        ? Narrowing.VALUES
        : Narrowing.PART;
  }

  private static boolean mayStartWithWildcard(KeyCondition condition) {
    return condition instanceof KeyCondition.StartsWith like
        && like.escape() != null
        && !(like.text() instanceof Expression.Constant);
  }

  /** What follows the table's name in CREATE INDEX, for the texts of some keys. */
  public String definition(List<String> keys, TypeKind lastKey) {
    String list = String.join(", ", keys);
    return switch (this) {
      case ORDERED -> "(" + list + ")";
      case INVERTED ->
          "USING gin (" + list + (lastKey == TypeKind.VARCHAR ? " gin_trgm_ops)" : ")");
      case INTERVAL -> "USING gist (" + list + ")";
    };
  }
}
