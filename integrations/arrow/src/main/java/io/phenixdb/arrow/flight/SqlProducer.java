package io.phenixdb.arrow.flight;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.phenixdb.arrow.format.ArrowTypes;
import io.phenixdb.executor.session.Preparation;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.apache.arrow.flight.CancelFlightInfoRequest;
import org.apache.arrow.flight.CancelStatus;
import org.apache.arrow.flight.FlightDescriptor;
import org.apache.arrow.flight.FlightEndpoint;
import org.apache.arrow.flight.FlightInfo;
import org.apache.arrow.flight.FlightProducer.CallContext;
import org.apache.arrow.flight.FlightProducer.ServerStreamListener;
import org.apache.arrow.flight.FlightProducer.StreamListener;
import org.apache.arrow.flight.FlightStream;
import org.apache.arrow.flight.PutResult;
import org.apache.arrow.flight.SchemaResult;
import org.apache.arrow.flight.Ticket;
import org.apache.arrow.flight.sql.FlightSqlUtils;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandGetSqlInfo;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandPreparedStatementQuery;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandPreparedStatementUpdate;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementIngest;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementQuery;
import org.apache.arrow.flight.sql.impl.FlightSql.CommandStatementUpdate;
import org.apache.arrow.flight.sql.impl.FlightSql.DoPutUpdateResult;
import org.apache.arrow.flight.sql.impl.FlightSql.TicketStatementQuery;
import org.apache.arrow.memory.ArrowBuf;
import org.apache.arrow.memory.BufferAllocator;
import org.apache.arrow.vector.types.pojo.Schema;

/**
 * Runs the commands of Flight SQL in the session of each call. Thread-safe.
 *
 * <p>A statement with rows runs when its ticket is fetched. Other statements run in GetFlightInfo,
 * because clients need not fetch an empty result.
 */
final class SqlProducer extends SessionActions {
  private final BufferAllocator allocator;
  private final ExecutorService threads;

  SqlProducer(BufferAllocator allocator, ExecutorService threads) {
    this.allocator = allocator;
    this.threads = threads;
  }

  @Override
  public FlightInfo getFlightInfo(CallContext context, FlightDescriptor descriptor) {
    try {
      if (new CatalogMetadata(CallInterceptor.session()).answer(command(descriptor))
          instanceof CatalogMetadata.Answer answer) {
        return info(answer.schema(), descriptor, descriptor.getCommand());
      }
      return super.getFlightInfo(context, descriptor);
    } catch (RuntimeException e) {
      throw FlightErrors.of(e);
    }
  }

  private static Any command(FlightDescriptor descriptor) {
    if (!descriptor.isCommand()) {
      throw new DatabaseException(
          SqlState.PROTOCOL_VIOLATION, "the descriptor must be a Flight SQL command, not a path");
    }
    return FlightSqlUtils.parseOrThrow(descriptor.getCommand());
  }

  private static FlightInfo info(Schema schema, FlightDescriptor descriptor, byte[] ticket) {
    return new FlightInfo(
        schema, descriptor, List.of(new FlightEndpoint(new Ticket(ticket))), -1, -1);
  }

  @Override
  public FlightInfo getFlightInfoSqlInfo(
      CommandGetSqlInfo command, CallContext context, FlightDescriptor descriptor) {
    return info(Schemas.GET_SQL_INFO_SCHEMA, descriptor, descriptor.getCommand());
  }

  @Override
  public FlightInfo getFlightInfoStatement(
      CommandStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return plan(
        new FlightSession.Prepared(prepare(command), FlightSession.NO_PARAMETERS),
        true,
        descriptor);
  }

  private static PreparedStatement prepare(CommandStatementQuery command) {
    FlightSession session = CallInterceptor.session();
    session.requireTransaction(command.getTransactionId());
    return session.call(engine ->
        engine.prepare(command.getQuery(), Preparation.once(session.limits().statementMillis())));
  }

  @Override
  public FlightInfo getFlightInfoPreparedStatement(
      CommandPreparedStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return plan(
        CallInterceptor.session().prepared(command.getPreparedStatementHandle()),
        false,
        descriptor);
  }

  private static FlightInfo plan(
      FlightSession.Prepared prepared, boolean ownsStatement, FlightDescriptor descriptor) {
    FlightSession session = CallInterceptor.session();
    PreparedStatement statement = prepared.statement();
    return session.call(_ -> {
      Schema schema = schema(prepared);
      FlightSession.Prepared pending = prepared;
      if (!statement.returnsRows()) {
        try (PreparedStatement _ = ownsStatement ? statement : null) {
          session.update(statement, prepared.parameters());
        }
        pending = new FlightSession.Prepared(statement, List.of());
      }
      ByteString handle = session.addTicket(new Query(session, pending, ownsStatement));
      return info(
          schema,
          descriptor,
          Any.pack(TicketStatementQuery.newBuilder().setStatementHandle(handle).build())
              .toByteArray());
    });
  }

  /** The bound values take part in typing the result. */
  private static Schema schema(FlightSession.Prepared prepared) {
    if (prepared.parameters().isEmpty()) {
      return schema(prepared.statement());
    }
    prepared.statement().refresh();
    return ArrowTypes.schema(prepared.statement().columns(prepared.parameters().getFirst()));
  }

  private static Schema schema(PreparedStatement statement) {
    statement.refresh();
    return ArrowTypes.schema(statement.columns());
  }

  @Override
  public SchemaResult getSchema(CallContext context, FlightDescriptor descriptor) {
    try {
      return super.getSchema(context, descriptor);
    } catch (RuntimeException e) {
      throw FlightErrors.of(e);
    }
  }

  @Override
  public SchemaResult getSchemaStatement(
      CommandStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    return CallInterceptor.session()
        .call(_ -> {
          try (PreparedStatement statement = prepare(command)) {
            return new SchemaResult(schema(statement));
          }
        });
  }

  @Override
  public SchemaResult getSchemaPreparedStatement(
      CommandPreparedStatementQuery command, CallContext context, FlightDescriptor descriptor) {
    FlightSession session = CallInterceptor.session();
    return session.call(
        _ -> new SchemaResult(schema(session.prepared(command.getPreparedStatementHandle()))));
  }

  @Override
  public void getStream(CallContext context, Ticket ticket, ServerStreamListener listener) {
    try {
      if (new CatalogMetadata(CallInterceptor.session())
              .answer(FlightSqlUtils.parseOrThrow(ticket.getBytes()))
          instanceof CatalogMetadata.Answer answer) {
        CatalogMetadata.send(answer, listener, allocator);
      } else {
        super.getStream(context, ticket, listener);
      }
    } catch (SQLException | RuntimeException e) {
      listener.error(FlightErrors.of(e));
    }
  }

  @Override
  public void getStreamSqlInfo(
      CommandGetSqlInfo command, CallContext context, ServerStreamListener listener) {
    try {
      new CatalogMetadata(CallInterceptor.session())
          .serverInfo()
          .send(command.getInfoList(), listener);
    } catch (SQLException e) {
      listener.error(FlightErrors.of(e));
    }
  }

  @Override
  public void getStreamStatement(
      TicketStatementQuery ticket, CallContext context, ServerStreamListener listener) {
    FlightSession session = CallInterceptor.session();
    Query query = session.ticket(ticket.getStatementHandle());
    query.attach(listener);
    // gRPC reports that the client is ready only after this method has returned.
    threads.execute(
        Context.current()
            .wrap(() -> {
              try {
                try {
                  query.send(listener, allocator);
                } finally {
                  session.removeTicket(ticket.getStatementHandle());
                }
                listener.completed();
              } catch (InterruptedException | RuntimeException | Error e) {
                listener.error(FlightErrors.of(e));
              }
            }));
  }

  @Override
  public void cancelFlightInfo(
      CancelFlightInfoRequest request, CallContext context, StreamListener<CancelStatus> listener) {
    CancelStatus status = CancelStatus.NOT_CANCELLABLE;
    for (FlightEndpoint endpoint : request.getInfo().getEndpoints()) {
      Any ticket = FlightSqlUtils.parseOrThrow(endpoint.getTicket().getBytes());
      if (ticket.is(TicketStatementQuery.class)) {
        CallInterceptor.session()
            .ticket(
                FlightSqlUtils.unpackOrThrow(ticket, TicketStatementQuery.class)
                    .getStatementHandle())
            .cancel();
        status = CancelStatus.CANCELLED;
      }
    }
    answer(listener, status);
  }

  @Override
  public Runnable acceptPut(
      CallContext context, FlightStream stream, StreamListener<PutResult> acknowledgements) {
    return () -> {
      try {
        upload(stream).awaitCommand();
        var _ = command(stream.getDescriptor());
        super.acceptPut(context, stream, acknowledgements).run();
      } catch (RuntimeException e) {
        acknowledgements.onError(FlightErrors.of(e));
      }
    };
  }

  private Upload upload(FlightStream stream) {
    return new Upload(stream, threads, CallInterceptor.session().limits().silence());
  }

  @Override
  public Runnable acceptPutStatement(
      CommandStatementUpdate command,
      CallContext context,
      FlightStream stream,
      StreamListener<PutResult> acknowledgements) {
    return () -> {
      CallInterceptor.session().requireTransaction(command.getTransactionId());
      acknowledge(acknowledgements, CallInterceptor.session().update(command.getQuery()));
    };
  }

  @Override
  public Runnable acceptPutStatementBulkIngest(
      CommandStatementIngest command,
      CallContext context,
      FlightStream stream,
      StreamListener<PutResult> acknowledgements) {
    return () ->
        acknowledge(
            acknowledgements, Ingestion.run(CallInterceptor.session(), command, upload(stream)));
  }

  @Override
  public Runnable acceptPutPreparedStatementUpdate(
      CommandPreparedStatementUpdate command,
      CallContext context,
      FlightStream stream,
      StreamListener<PutResult> acknowledgements) {
    return () -> {
      FlightSession session = CallInterceptor.session();
      acknowledge(
          acknowledgements,
          session.update(
              session.prepared(command.getPreparedStatementHandle()).statement(),
              upload(stream).parameters()));
    };
  }

  @Override
  public Runnable acceptPutPreparedStatementQuery(
      CommandPreparedStatementQuery command,
      CallContext context,
      FlightStream stream,
      StreamListener<PutResult> acknowledgements) {
    return () -> {
      CallInterceptor.session()
          .bind(command.getPreparedStatementHandle(), upload(stream).parameters());
      acknowledgements.onCompleted();
    };
  }

  private void acknowledge(StreamListener<PutResult> acknowledgements, long rowCount) {
    byte[] message = DoPutUpdateResult.newBuilder().setRecordCount(rowCount).build().toByteArray();
    try (ArrowBuf buffer = allocator.buffer(message.length)) {
      buffer.writeBytes(message);
      answer(acknowledgements, PutResult.metadata(buffer));
    }
  }

  @Override
  public void close() {
    // The port owns the allocator and the threads.
  }
}
