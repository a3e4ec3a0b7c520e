package io.phenixdb.parser.graph;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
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

  private final Verb verb;
  private final SqlIdentifier target;
  private final SqlNode key;
  private final @Nullable SqlNode argument;
  private final @Nullable SqlIdentifier edges;

  /** Creates the node. */
  public EntityStatement(
      SqlParserPos position,
      Verb verb,
      SqlIdentifier target,
      SqlNode key,
      @Nullable SqlNode argument,
      @Nullable SqlIdentifier edges) {
    super(position);
    this.verb = verb;
    this.target = target;
    this.key = key;
    this.argument = argument;
    this.edges = edges;
  }

  /** Returns which statement it is. */
  public Verb verb() {
    return verb;
  }

  /** Returns the table or graph. */
  public SqlIdentifier target() {
    return target;
  }

  /** Returns the key, which is a row for several columns. */
  public SqlNode key() {
    return key;
  }

  /** Returns the second key of ENTANGLE or the depth of TRAVERSE; null for OBSERVE. */
  public @Nullable SqlNode argument() {
    return argument;
  }

  /** Returns the edge table that ENTANGLE names, or null. */
  public @Nullable SqlIdentifier edges() {
    return edges;
  }

  @Override
  public String title() {
    return verb.name();
  }

  @Override
  protected SqlKind operatorKind() {
    return SqlKind.OTHER;
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(target, key, argument, edges);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new EntityStatement(
        position,
        verb,
        children.name(0),
        children.node(1),
        children.findNode(2),
        children.findName(3));
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), target);
    Texts.clause(writer, verb == Verb.TRAVERSE ? "FROM" : "KEY", key);
    Texts.clause(writer, verb == Verb.TRAVERSE ? "DEPTH" : "WITH", argument);
    Texts.clause(writer, "USING", edges);
  }
}
