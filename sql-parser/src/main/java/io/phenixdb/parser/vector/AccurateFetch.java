package io.phenixdb.parser.vector;

import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code FETCH {APPROX | EXACT} FIRST n ROWS ONLY [WITH TARGET ACCURACY percent]}. It takes the
 * place of the row count in the {@code fetch} of a {@code SqlOrderBy}.
 */
public final class AccurateFetch extends SyntaxNode {

  /** What the text demands of the search. */
  public enum Accuracy {
    /** An index may be used that misses rows (also the default without a word). */
    APPROX,
    /** Every row must be right. */
    EXACT,
    /** Only a target accuracy was given. */
    UNSPECIFIED
  }

  /** The number of rows. */
  public final SqlNode count;

  /** What the text demands. */
  public final Accuracy accuracy;

  /** The recall to aim at in percent, or null. */
  public final @Nullable SqlNode targetPercent;

  /** Creates a fetch; {@code count} and {@code targetPercent} are literals or parameters. */
  public AccurateFetch(
      SqlParserPos position, SqlNode count, Accuracy accuracy, @Nullable SqlNode targetPercent) {
    super(position, "FETCH");
    this.count = count;
    this.accuracy = accuracy;
    this.targetPercent = targetPercent;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("FETCH");
    Texts.wordsIf(accuracy != Accuracy.UNSPECIFIED, writer, accuracy.name());
    Texts.clause(writer, "FIRST", count);
    writer.keyword("ROWS ONLY");
    Texts.clause(writer, "WITH TARGET ACCURACY", targetPercent);
  }
}
