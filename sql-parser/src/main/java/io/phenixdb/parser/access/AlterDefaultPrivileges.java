package io.phenixdb.parser.access;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code ALTER DEFAULT PRIVILEGES [FOR ROLE name, ...] [IN SCHEMA name, ...] {GRANT | REVOKE} ...}.
 */
public final class AlterDefaultPrivileges extends Statement {
  /** The roles whose objects are meant; none for the current one. */
  public final SqlNodeList owners;

  /** The schemas; none for all. */
  public final SqlNodeList schemas;

  /** The GRANT or REVOKE, which has a kind of objects but no names. */
  public final GrantStatement change;

  /** Creates the node. */
  public AlterDefaultPrivileges(
      SqlParserPos position, SqlNodeList owners, SqlNodeList schemas, GrantStatement change) {
    super(position, "ALTER DEFAULT PRIVILEGES");
    this.owners = owners;
    this.schemas = schemas;
    this.change = change;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(!owners.isEmpty(), writer, "FOR ROLE");
    Texts.commaList(writer, owners);
    Texts.wordsIf(!schemas.isEmpty(), writer, "IN SCHEMA");
    Texts.commaList(writer, schemas);
    change.unparse(writer, 0, 0);
  }
}
