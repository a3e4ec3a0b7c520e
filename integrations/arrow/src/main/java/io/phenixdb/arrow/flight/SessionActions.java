package io.phenixdb.arrow.flight;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.phenixdb.arrow.format.ArrowTypes;
import io.phenixdb.arrow.format.ParameterTypes;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.Map;
import org.apache.arrow.flight.Action;
import org.apache.arrow.flight.CloseSessionRequest;
import org.apache.arrow.flight.CloseSessionResult;
import org.apache.arrow.flight.FlightProducer.CallContext;
import org.apache.arrow.flight.FlightProducer.StreamListener;
import org.apache.arrow.flight.GetSessionOptionsRequest;
import org.apache.arrow.flight.GetSessionOptionsResult;
import org.apache.arrow.flight.NoOpSessionOptionValueVisitor;
import org.apache.arrow.flight.Result;
import org.apache.arrow.flight.SessionOptionValue;
import org.apache.arrow.flight.SessionOptionValueFactory;
import org.apache.arrow.flight.SetSessionOptionsRequest;
import org.apache.arrow.flight.SetSessionOptionsResult;
import org.apache.arrow.flight.sql.NoOpFlightSqlProducer;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionBeginSavepointRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionBeginSavepointResult;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionBeginTransactionRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionBeginTransactionResult;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionClosePreparedStatementRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionCreatePreparedStatementRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionCreatePreparedStatementResult;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionEndSavepointRequest;
import org.apache.arrow.flight.sql.impl.FlightSql.ActionEndTransactionRequest;

/**
 * The actions of Flight SQL that change a session: options, transactions and prepared statements.
 * Thread-safe.
 */
abstract class SessionActions extends NoOpFlightSqlProducer {
  private static final String CATALOG = "catalog";
  private static final String SCHEMA = "schema";

  @Override
  public void doAction(CallContext context, Action action, StreamListener<Result> listener) {
    try {
      super.doAction(context, action, listener);
    } catch (RuntimeException e) {
      listener.onError(FlightErrors.of(e));
    }
  }

  static <T> void answer(StreamListener<T> listener, T result) {
    listener.onNext(result);
    listener.onCompleted();
  }

  @Override
  public void createPreparedStatement(
      ActionCreatePreparedStatementRequest request,
      CallContext context,
      StreamListener<Result> listener) {
    FlightSession session = CallInterceptor.session();
    if (request.hasTransactionId()) {
      session.requireTransaction(request.getTransactionId());
    }
    ByteString handle = session.prepare(request.getQuery());
    PreparedStatement statement = session.prepared(handle).statement();
    Message result =
        session.call(_ ->
            ActionCreatePreparedStatementResult.newBuilder()
                .setPreparedStatementHandle(handle)
                .setDatasetSchema(
                    ByteString.copyFrom(
                        ArrowTypes.schema(statement.columns()).serializeAsMessage()))
                .setParameterSchema(
                    ByteString.copyFrom(
                        ParameterTypes.schema(statement.parameters()).serializeAsMessage()))
                .build());
    answer(listener, new Result(Any.pack(result).toByteArray()));
  }

  @Override
  public void closePreparedStatement(
      ActionClosePreparedStatementRequest request,
      CallContext context,
      StreamListener<Result> listener) {
    CallInterceptor.session().closePrepared(request.getPreparedStatementHandle());
    listener.onCompleted();
  }

  @Override
  public void beginTransaction(
      ActionBeginTransactionRequest request,
      CallContext context,
      StreamListener<ActionBeginTransactionResult> listener) {
    answer(
        listener,
        ActionBeginTransactionResult.newBuilder()
            .setTransactionId(CallInterceptor.session().begin())
            .build());
  }

  @Override
  public void endTransaction(
      ActionEndTransactionRequest request, CallContext context, StreamListener<Result> listener) {
    boolean commit =
        switch (request.getAction()) {
          case END_TRANSACTION_COMMIT -> true;
          case END_TRANSACTION_ROLLBACK -> false;
          case END_TRANSACTION_UNSPECIFIED, UNRECOGNIZED ->
              throw new DatabaseException(
                  SqlState.PROTOCOL_VIOLATION, "a transaction ends by commit or rollback");
        };
    CallInterceptor.session().end(request.getTransactionId(), commit);
    listener.onCompleted();
  }

  @Override
  public void beginSavepoint(
      ActionBeginSavepointRequest request,
      CallContext context,
      StreamListener<ActionBeginSavepointResult> listener) {
    if (request.getTransactionId().isEmpty()) {
      throw new DatabaseException(
          SqlState.NO_ACTIVE_TRANSACTION, "a savepoint needs a transaction");
    }
    ByteString id = FlightSession.newHandle();
    CallInterceptor.session().requireTransaction(request.getTransactionId());
    CallInterceptor.session().run(engine -> engine.savepoint(id.toStringUtf8()));
    answer(listener, ActionBeginSavepointResult.newBuilder().setSavepointId(id).build());
  }

  @Override
  public void endSavepoint(
      ActionEndSavepointRequest request, CallContext context, StreamListener<Result> listener) {
    String name = request.getSavepointId().toStringUtf8();
    CallInterceptor.session()
        .run(engine -> {
          switch (request.getAction()) {
            case END_SAVEPOINT_RELEASE -> engine.releaseSavepoint(name);
            case END_SAVEPOINT_ROLLBACK -> engine.rollbackToSavepoint(name);
            case END_SAVEPOINT_UNSPECIFIED, UNRECOGNIZED ->
                throw new DatabaseException(
                    SqlState.PROTOCOL_VIOLATION, "a savepoint ends by release or rollback");
          }
        });
    listener.onCompleted();
  }

  @Override
  public void setSessionOptions(
      SetSessionOptionsRequest request,
      CallContext context,
      StreamListener<SetSessionOptionsResult> listener) {
    FlightSession session = CallInterceptor.session();
    Map<String, SessionOptionValue> options = new HashMap<>(request.getSessionOptions());
    // The catalog comes first: another database starts with the settings of the headers.
    if (options.remove(CATALOG) instanceof SessionOptionValue catalog) {
      session.use(text(catalog));
    }
    options.forEach((name, value) ->
        session.run(engine -> {
          if (name.equals(SCHEMA)) {
            engine.setSchema(text(value));
          } else {
            engine.setOption(name, text(value));
          }
        }));
    answer(listener, new SetSessionOptionsResult(Map.of()));
  }

  private static String text(SessionOptionValue value) {
    String text =
        value.acceptVisitor(
            new NoOpSessionOptionValueVisitor<String>() {
              @Override
              public String visit(String given) {
                return given;
              }
            });
    if (text == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "send the values of session options as strings");
    }
    return text;
  }

  @Override
  public void getSessionOptions(
      GetSessionOptionsRequest request,
      CallContext context,
      StreamListener<GetSessionOptionsResult> listener) {
    FlightSession session = CallInterceptor.session();
    String schema = session.call(Session::schema);
    answer(
        listener,
        new GetSessionOptionsResult(
            Map.of(
                CATALOG,
                    SessionOptionValueFactory.makeSessionOptionValue(session.database().name()),
                SCHEMA, SessionOptionValueFactory.makeSessionOptionValue(schema))));
  }

  @Override
  public void closeSession(
      CloseSessionRequest request,
      CallContext context,
      StreamListener<CloseSessionResult> listener) {
    CallInterceptor.session().close();
    answer(listener, new CloseSessionResult(CloseSessionResult.Status.CLOSED));
  }
}
