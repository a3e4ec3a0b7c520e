package io.phenixdb.parser.ddl;

import io.phenixdb.parser.error.ParseError;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code REFRESH CONTINUOUS [EVERY interval] [FINAL AFTER interval]} of a materialized view. */
public final class ContinuousRefresh extends SyntaxNode {
  private static final String TIMESCALE = "timescaledb.continuous";

  /** TimescaleDB's options. All but the first say how it stores rows. */
  private static final Set<String> OF_TIMESCALE =
      Set.of(
          "continuous",
          "materialized_only",
          "create_group_indexes",
          "finalized",
          "chunk_interval",
          "compress",
          "enable_columnstore");

  private static final Set<String> OFF = Set.of("false", "off", "no", "0");

  /** The pause between refreshes, or null. */
  public final @Nullable SqlNode every;

  /** The age from which on a bucket stays as it is, or null. */
  public final @Nullable SqlNode finalAfter;

  /** The time before which the buckets of a prebuilt table are final, or null. */
  public final @Nullable SqlNode finalBefore;

  /** Creates the node; an interval that is not written is null. */
  public ContinuousRefresh(
      SqlParserPos position,
      @Nullable SqlNode every,
      @Nullable SqlNode finalAfter,
      @Nullable SqlNode finalBefore) {
    super(position, "REFRESH CONTINUOUS");
    this.every = every;
    this.finalAfter = finalAfter;
    this.finalBefore = finalBefore;
  }

  /** Refuses another word than CONTINUOUS behind REFRESH. */
  public static void requireWord(SqlIdentifier word) {
    if (!word.getSimple().equalsIgnoreCase("CONTINUOUS")) {
      throw ParseError.unsupported(
          word.getParserPosition(),
          "REFRESH " + word.getSimple().toUpperCase(Locale.ROOT) + " is not supported",
          "write REFRESH CONTINUOUS, or nothing for a view that is refreshed by hand");
    }
  }

  /** Returns whether an option of a view asks for the clause, as a literal. */
  public static SqlNode option(SqlIdentifier name, @Nullable SqlNode value) {
    if (name.names.getFirst().equalsIgnoreCase("timescaledb")
        && !OF_TIMESCALE.contains(name.names.getLast().toLowerCase(Locale.ROOT))) {
      throw ParseError.unsupported(
          name.getParserPosition(),
          "the option " + String.join(".", name.names) + " is not supported",
          "write " + TIMESCALE + " for a continuous aggregate");
    }
    String text = value instanceof SqlLiteral literal ? literal.toValue() : String.valueOf(value);
    return SqlLiteral.createBoolean(
        String.join(".", name.names).equalsIgnoreCase(TIMESCALE)
            && !OFF.contains(String.valueOf(text).toLowerCase(Locale.ROOT)),
        name.getParserPosition());
  }

  /**
   * Returns the clause if an {@link #option} asks for it, else null: the other options say how rows
   * are kept elsewhere, and change no answer here.
   */
  public static @Nullable ContinuousRefresh ofOptions(
      SqlParserPos position, List<SqlNode> options) {
    return options.stream().anyMatch(option -> ((SqlLiteral) option).booleanValue())
        ? new ContinuousRefresh(position, null, null, null)
        : null;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.clause(writer, "EVERY", every);
    Texts.clause(writer, "FINAL AFTER", finalAfter);
    Texts.clause(writer, "FINAL BEFORE", finalBefore);
  }
}
