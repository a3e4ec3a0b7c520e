package io.phenixdb.arrow.flight;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.apache.arrow.flatbuf.DictionaryBatch;
import org.apache.arrow.flatbuf.Message;
import org.apache.arrow.flatbuf.MessageHeader;
import org.apache.arrow.flight.impl.Flight;
import org.apache.arrow.vector.ipc.message.MessageSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the frames that a client sends before Arrow reads them. Arrow allocates the length that a
 * frame declares, takes a dictionary delta for a replacement, and reports no reason for a schema
 * that it cannot read. After a refused frame, the call gets no more frames and no end of its input,
 * so that it cannot commit a part.
 */
final class CheckedFrames {
  private static final Context.Key<AtomicReference<@Nullable DatabaseException>> REFUSAL =
      Context.key("phenix-refusal");

  private CheckedFrames() {}

  /**
   * The service with checks on the methods that take frames.
   *
   * @param maxBytes the current limit of a frame
   */
  static ServerServiceDefinition in(ServerServiceDefinition service, LongSupplier maxBytes) {
    ServerServiceDefinition.Builder checked =
        ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
    service.getMethods().forEach(method -> checked.addMethod(checking(method, maxBytes)));
    return checked.build();
  }

  /** Throws the error of a frame that was refused in the current call. */
  static void requireNoRefusal() {
    if (refusal().get() instanceof DatabaseException refusal) {
      throw refusal;
    }
  }

  private static AtomicReference<@Nullable DatabaseException> refusal() {
    return Objects.requireNonNull(REFUSAL.get());
  }

  private static <Q, R> ServerMethodDefinition<?, R> checking(
      ServerMethodDefinition<Q, R> method, LongSupplier maxBytes) {
    MethodDescriptor<Q, R> arrow = method.getMethodDescriptor();
    if (!Set.of("DoPut", "DoExchange").contains(arrow.getBareMethodName())) {
      return method;
    }
    // gRPC answers an error of a marshaller with "Application error", so the listener parses.
    return ServerMethodDefinition.create(
        arrow.toBuilder(new Unparsed(), arrow.getResponseMarshaller()).build(),
        (call, headers) ->
            Contexts.interceptCall(
                Context.current().withValue(REFUSAL, new AtomicReference<>()),
                call,
                headers,
                (_, _) -> new Frames<>(arrow, start(method, call, headers), maxBytes.getAsLong())));
  }

  @SuppressWarnings("unchecked") // Only the call's descriptor has the type of its requests.
  private static <Q, R> ServerCall.Listener<Q> start(
      ServerMethodDefinition<Q, R> method, ServerCall<?, R> call, Metadata headers) {
    return method.getServerCallHandler().startCall((ServerCall<Q, R>) call, headers);
  }

  private static final class Unparsed implements MethodDescriptor.Marshaller<InputStream> {
    @Override
    public InputStream stream(InputStream frame) {
      return frame;
    }

    @Override
    public InputStream parse(InputStream frame) {
      return frame;
    }
  }

  private static final class Frames<Q> extends ServerCall.Listener<InputStream> {
    private final AtomicReference<@Nullable DatabaseException> refusal = refusal();
    private final MethodDescriptor<Q, ?> method;
    private final ServerCall.Listener<Q> arrow;
    private final long maxBytes;

    Frames(MethodDescriptor<Q, ?> method, ServerCall.Listener<Q> arrow, long maxBytes) {
      this.maxBytes = maxBytes;
      this.method = method;
      this.arrow = arrow;
    }

    @Override
    public void onMessage(InputStream bytes) {
      if (refusal.get() != null) {
        return;
      }
      try {
        if (bytes.available() > maxBytes) {
          throw new DatabaseException(
              SqlState.PROGRAM_LIMIT_EXCEEDED,
              "a record batch of %s bytes exceeds the limit of %s; send smaller batches"
                  .formatted(bytes.available(), maxBytes));
        }
        Flight.FlightData frame = Flight.FlightData.parseFrom(bytes);
        check(frame);
        arrow.onMessage(method.parseRequest(new ByteArrayInputStream(frame.toByteArray())));
      } catch (IOException | RuntimeException e) {
        refusal.set(Upload.failure(e));
      }
    }

    @Override
    public void onHalfClose() {
      if (refusal.get() == null) {
        arrow.onHalfClose();
      }
    }

    @Override
    public void onCancel() {
      arrow.onCancel();
    }

    @Override
    public void onComplete() {
      arrow.onComplete();
    }

    @Override
    public void onReady() {
      arrow.onReady();
    }
  }

  private static void check(Flight.FlightData frame) {
    if (frame.getDataHeader().isEmpty()) {
      return;
    }
    Message message = Message.getRootAsMessage(frame.getDataHeader().asReadOnlyByteBuffer());
    if (message.headerType() == MessageHeader.Schema) {
      checkTypes(message);
    } else if (message.headerType() == MessageHeader.DictionaryBatch
        && ((DictionaryBatch) message.header(new DictionaryBatch())).isDelta()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "dictionary deltas are not read; send each dictionary whole");
    }
  }

  private static void checkTypes(Message schema) {
    try {
      var _ = MessageSerializer.deserializeSchema(schema);
    } catch (IllegalArgumentException | UnsupportedOperationException e) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the schema has a type that is not read: " + e.getMessage(),
          e);
    }
  }
}
