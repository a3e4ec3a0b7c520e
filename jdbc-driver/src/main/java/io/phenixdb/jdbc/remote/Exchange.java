package io.phenixdb.jdbc.remote;

import io.phenixdb.jdbc.wire.FrameProtocol;
import io.phenixdb.jdbc.wire.RouteReport;
import io.phenixdb.jdbc.wire.RouteRequest;
import io.phenixdb.jdbc.wire.WireInput;
import io.phenixdb.jdbc.wire.WireOutput;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** One request in a routing envelope, and what became of it. Confined to a thread. */
final class Exchange implements RemoteMeta.Envelope {
  private final NodeLink link;
  private final RouteRequest route;

  private boolean refused;
  private @Nullable RouteReport report;

  /** Sends a request to a node. */
  interface Call<T> {
    T on(NodeLink link) throws SQLException;
  }

  Exchange(NodeLink link, RouteRequest route) {
    this.link = link;
    this.route = route;
  }

  /** Makes a call, and raises the errors that {@code Meta} reports unchecked as they were. */
  static <T> T checked(NodeLink link, Call<T> call) throws SQLException {
    try {
      return call.on(link);
    } catch (IllegalStateException e) {
      if (e.getCause() instanceof SQLException cause) {
        throw cause;
      }
      throw e;
    }
  }

  <T> T run(Call<T> call) throws SQLException {
    link.meta.setEnvelope(this);
    try {
      return checked(link, call);
    } finally {
      link.meta.setEnvelope(null);
    }
  }

  @Override
  public WireOutput wrap(WireOutput request) {
    WireOutput wrapped = FrameProtocol.request(FrameProtocol.Operation.ROUTED, link.handle.id);
    route.write(wrapped);

    if (route.session() != null) {
      link.session = null; // A node that refuses may have taken over a part of the state.
    }
    return wrapped.putRaw(request.toByteArray(), 0, request.size());
  }

  @Override
  public void unwrap(WireInput response) throws SQLException {
    refused = !response.getBoolean();
    if (!refused) {
      RouteReport read = RouteReport.read(response);
      link.node = read.node();
      link.session = read.session();
      report = read;
    }
  }

  @Override
  public void undelivered() {
    refused = true;
  }

  /** The node's report; null unless it has run the request and answered. */
  @Nullable RouteReport report() {
    return report;
  }

  /** Whether the request failed before the node began to run it. */
  boolean wasNotRun() {
    return refused;
  }
}
