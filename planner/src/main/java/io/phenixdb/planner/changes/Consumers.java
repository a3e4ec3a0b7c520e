package io.phenixdb.planner.changes;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.time.AdvanceConsumer;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.access.AccessCheck;
import io.phenixdb.planner.resolve.CatalogNames;
import io.phenixdb.planner.syntax.Placeholders;
import io.phenixdb.storage.access.Privilege;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Map;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * The positions of the programs that follow one table, as SQL. They are rows of an ordinary table
 * in its schema, so that they are committed, backed up and granted as rows are. Immutable.
 */
public final class Consumers {
  private static final String TABLE = "change_consumer";

  private final TableDefinition followed;
  private final QualifiedName positions;
  private final boolean kept;

  private Consumers(TableDefinition followed, PlanningContext context) {
    this.followed = followed;
    this.positions = new QualifiedName(followed.name().schema(), TABLE);
    this.kept = context.catalog().table(positions) != null;
  }

  /** The consumers of a table, for a user who may read it. */
  public static Consumers of(SqlIdentifier table, PlanningContext context) {
    TableDefinition followed = new CatalogNames(context).table(table);
    new AccessCheck(context).require(Privilege.SELECT, followed);
    return new Consumers(followed, context);
  }

  /** Whether the table of the positions exists. */
  public boolean areKept() {
    return kept;
  }

  private String table() {
    return Identifiers.text(positions.schema()) + '.' + TABLE;
  }

  /** Makes the table of the positions. */
  public String createSql() {
    return "CREATE TABLE "
        + table()
        + " (consumer VARCHAR, table_id BIGINT, table_name VARCHAR NOT NULL,"
        + " commit_id BIGINT NOT NULL, advanced_at TIMESTAMP WITH TIME ZONE NOT NULL,"
        + " PRIMARY KEY (consumer, table_id))";
  }

  /** A query for a statement's consumer and commit, unless that is NULL. */
  public String positionSql(AdvanceConsumer advance) {
    return ("SELECT * FROM (SELECT CAST(%s AS VARCHAR) AS consumer, CAST((%s) AS BIGINT) AS commit_id)"
            + " AS given WHERE commit_id IS NOT NULL")
        .formatted(CanonicalText.of(advance.consumer()), CanonicalText.of(advance.commit()));
  }

  /** Notes a statement's position. */
  public String advanceSql(AdvanceConsumer advance) {
    return ("INSERT INTO %s SELECT consumer, %s, '%s', commit_id, CURRENT_TIMESTAMP FROM (%s) AS p"
            + " ON CONFLICT (consumer, table_id) DO UPDATE SET table_name = excluded.table_name,"
            + " commit_id = excluded.commit_id, advanced_at = excluded.advanced_at")
        .formatted(
            table(),
            followed.id(),
            followed.name().name().replace("'", "''"),
            positionSql(advance));
  }

  /** An expression for the last commit that a consumer is done with; 0 for a new one. */
  SqlNode position(SqlNode consumer) {
    // Its name may be a parameter, which has to stand somewhere.
    String text =
        kept
            ? "COALESCE((SELECT commit_id FROM %s WHERE table_id = %s AND consumer = %s), 0)"
                .formatted(table(), followed.id(), "CAST(\"$name\" AS VARCHAR)")
            : "0 * CHAR_LENGTH(CAST(\"$name\" AS VARCHAR))";
    return Placeholders.expression(text, Map.of("$name", consumer));
  }
}
