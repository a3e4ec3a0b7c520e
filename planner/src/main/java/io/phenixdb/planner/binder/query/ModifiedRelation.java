package io.phenixdb.planner.binder.query;

import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * What a modification names, as the binder needs it: a table, or a view, partition or ancestor that
 * shows the rows of one. Ordinals are those of the table's columns.
 */
public interface ModifiedRelation {
  /** The table whose rows change. */
  TableDefinition definition();

  /** An item of FROM that shows any row of the table as the statement sees it. */
  SqlNode shown();

  /** The name of the row id in the items of FROM that give the rows to change. */
  SqlIdentifier rowId();

  /** The name of a column of the table in those items. */
  SqlIdentifier column(int ordinal);

  /** The ordinal of a column that the statement assigns; 42703 if there is none. */
  int ordinal(SqlIdentifier name);

  /**
   * The ordinals of the columns that an INSERT gives values.
   *
   * @param names its column list, or null
   * @param values how many it gives; 42601 if that does not fit
   */
  List<Integer> ordinals(@Nullable SqlNodeList names, int values, SqlNode place);

  /** Raises 428C9 unless an UPDATE may give a column a value other than DEFAULT. */
  void requireUpdatable(int ordinal, SqlNode place);

  /** Whether a value that an INSERT gives a column counts; 428C9 if it must not give one. */
  boolean takes(int ordinal, InsertStatement.Overriding overriding, SqlNode value);

  /** Notes that a routine's body depends on the columns that it assigns. */
  default void noteAssigned(List<Integer> ordinals, PlanningContext context) {
    context.note(names ->
        ordinals.forEach(ordinal ->
            names.use(
                new Reference(definition().id(), definition().columns().get(ordinal).name()))));
  }
}
