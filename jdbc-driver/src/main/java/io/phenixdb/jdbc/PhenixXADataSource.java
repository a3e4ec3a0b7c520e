package io.phenixdb.jdbc;

import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import org.jspecify.annotations.Nullable;

/**
 * A data source whose connections take part in the distributed transactions of a JTA transaction
 * manager, for an embedded database or a server. Thread-safe once it is configured.
 */
public class PhenixXADataSource extends PhenixDataSource implements XADataSource {
  /** A source whose URL is set later. */
  public PhenixXADataSource() {}

  /** A source of connections to a URL. */
  public PhenixXADataSource(String url) {
    super(url);
  }

  @Override
  public XAConnection getXAConnection() throws SQLException {
    return getXAConnection(getUser(), password());
  }

  @Override
  public XAConnection getXAConnection(@Nullable String asUser, @Nullable String withPassword)
      throws SQLException {
    Failures.Call<PhenixConnection> connect = () -> physical(asUser, withPassword);
    return new PhenixXAConnection(connect.run(), connect);
  }
}
