package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * {@code OBSERVE table KEY key}, {@code ENTANGLE graph KEY key WITH key [USING edges]} or {@code
 * TRAVERSE graph FROM key DEPTH n}.
 */
public final class EntityStatement extends Statement {
  /** The first word of the statement. */
  public enum Verb {
    OBSERVE,
    ENTANGLE,
    TRAVERSE
  }

  /** Which statement it is. */
  public final Verb verb;

  /** The table or graph. */
  public final SqlIdentifier target;

  /** The key, which is a row for several columns. */
  public final SqlNode key;

  /** The second key of ENTANGLE or the depth of TRAVERSE; null for OBSERVE. */
  public final @Nullable SqlNode argument;

  /** The edge table that ENTANGLE names, or null. */
  public final @Nullable SqlIdentifier edges;

  /** Creates the node. */
  public EntityStatement(
      SqlParserPos position,
      Verb verb,
      SqlIdentifier target,
      SqlNode key,
      @Nullable SqlNode argument,
      @Nullable SqlIdentifier edges) {
    super(position, verb.name());
    this.verb = verb;
    this.target = target;
    this.key = key;
    this.argument = argument;
    this.edges = edges;
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.OTHER;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), target);
    Texts.clause(writer, verb == Verb.TRAVERSE ? "FROM" : "KEY", key);
    Texts.clause(writer, verb == Verb.TRAVERSE ? "DEPTH" : "WITH", argument);
    Texts.clause(writer, "USING", edges);
  }
}
