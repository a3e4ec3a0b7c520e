package io.phenixdb.jdbc;

import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;

/** A pooled connection with the resource by which a transaction manager controls it. */
final class PhenixXAConnection extends PhenixPooledConnection implements XAConnection {
  private final XAResource resource;

  /** A connection; {@code connect} opens another one to its database. */
  PhenixXAConnection(PhenixConnection physical, Failures.Call<PhenixConnection> connect) {
    super(physical);
    this.resource = new PhenixXAResource(physical, connect, this::reportIfLost);
  }

  @Override
  public XAResource getXAResource() {
    return resource;
  }
}
