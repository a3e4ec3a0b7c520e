package io.phenixdb.parser.foreign;

import io.phenixdb.parser.tree.Children;
import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.SyntaxNode;
import io.phenixdb.parser.tree.Texts;
import java.util.Arrays;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code CREATE SERVER [IF NOT EXISTS] name FOREIGN DATA WRAPPER wrapper [OPTIONS (...)]}. */
public final class CreateServer extends Statement {
  private final SqlIdentifier name;
  private final boolean ifNotExists;
  private final SqlIdentifier wrapper;
  private final List<OptionChange> options;

  /** Creates the node. */
  public CreateServer(
      SqlParserPos position,
      SqlIdentifier name,
      boolean ifNotExists,
      SqlIdentifier wrapper,
      List<OptionChange> options) {
    super(position);
    this.name = name;
    this.ifNotExists = ifNotExists;
    this.wrapper = wrapper;
    this.options = List.copyOf(options);
  }

  /** Returns the simple name. */
  public SqlIdentifier name() {
    return name;
  }

  /** Returns whether an existing server is no error. */
  public boolean ifNotExists() {
    return ifNotExists;
  }

  /** Returns the name of the foreign-data wrapper. */
  public SqlIdentifier wrapper() {
    return wrapper;
  }

  /** Returns the entries of OPTIONS. */
  public List<OptionChange> options() {
    return options;
  }

  @Override
  public String title() {
    return "CREATE SERVER";
  }

  @Override
  protected List<@Nullable SqlNode> children() {
    return Arrays.asList(name, wrapper);
  }

  @Override
  protected SyntaxNode withChildren(SqlParserPos position, Children children) {
    return new CreateServer(position, children.name(0), ifNotExists, children.name(1), options);
  }

  @Override
  protected List<Object> attributes() {
    return List.of(ifNotExists, options);
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(ifNotExists, writer, "IF NOT EXISTS");
    Texts.write(writer, name);
    Texts.clause(writer, "FOREIGN DATA WRAPPER", wrapper);
    OptionChange.write(writer, options);
  }
}
