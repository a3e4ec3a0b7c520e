package io.phenixdb.cluster.rpc;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.rpc.RemoteMethod.Empty;
import io.phenixdb.cluster.rpc.RemoteMethod.Value;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import io.phenixdb.storage.runtime.protocol.Since;
import io.phenixdb.storage.shard.wire.Codec;
import java.lang.ref.Reference;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One call stack that spans two nodes. While a side waits for a reply, its thread runs the other
 * side's callbacks, so the objects of both are used by one thread at a time. The answering side has
 * a thread only while it has calls. Thread-safe.
 *
 * <p>A method's return type decides how it is called:
 *
 * <ul>
 *   <li>{@link ByReference}: the proxy is returned at once, and the call travels with the next
 *       message. Its error is raised when the proxy is used. The result must not be null.
 *   <li>{@code CompletableFuture<Void>}: the call is sent at once, unless the method is {@link
 *       Pipelined}. It must make no callback.
 *   <li>Otherwise the caller waits, unless the method is {@link Pipelined}.
 * </ul>
 */
public final class RpcConversation implements Conversation {
  private static final long ROOT = 0;
  private static final int MAX_QUEUED_BYTES = 1 << 16;
  private static final int CALL = 0;
  private static final int RETURN = 1;
  private static final int FAILURE = 2;
  private static final int RELEASE = 3;
  private static final int STATUS = 4;

  /** A status frame has the sender's revision from this bit on. */
  private static final int REVISION_SHIFT = 36;

  private final Protocol protocol;
  private final Mailbox mailbox;
  private final ObjectTable objects = new ObjectTable();
  private final ReentrantLock lock = new ReentrantLock();
  private ByteWriter queued = new ByteWriter(0);
  private Supplier<? extends Catalog> catalog = () -> Link.NO_CATALOG;
  private LongSupplier status = () -> 0;
  private BooleanSupplier keepsThread = () -> false;
  private volatile long peerStatus;

  /** The opener's ids of objects and signals are odd, and the other side's are even. */
  private long lastId;

  RpcConversation(Protocol protocol, Mailbox mailbox) {
    this.protocol = protocol;
    this.mailbox = mailbox;
    this.lastId = mailbox.isOpener() ? 1 : 0;
  }

  Mailbox mailbox() {
    return mailbox;
  }

  @Override
  public void useCatalog(Supplier<? extends Catalog> current) {
    catalog = current;
  }

  @Override
  public void reportStatus(LongSupplier current) {
    status = current;
  }

  @Override
  public long peerStatus() {
    return peerStatus;
  }

  int peerRevision() {
    return mailbox.link().peerRevision();
  }

  @Override
  public boolean hasHeardWithin(long millis) {
    return mailbox.link().hasHeardWithin(millis);
  }

  @Override
  public void keepThreadWhile(BooleanSupplier condition) {
    keepsThread = condition;
  }

  @Override
  public void whileWaiting(Runnable check) {
    mailbox.whileWaiting(check);
  }

  @Override
  public boolean hasEnded() {
    return mailbox.hasEnded();
  }

  @Override
  public boolean wasCutOff() {
    return mailbox.hasEnded() && !mailbox.wasClosedByPeer();
  }

  @Override
  public <T> T service(Class<T> type) {
    return type.cast(proxy(type, ROOT));
  }

  @Override
  public void flush() {
    lock.lock();
    try {
      if (lock.getHoldCount() == 1) {
        send();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Answers the calls of a root object until the conversation ends. */
  void serve(Supplier<?> root, Executor threads) {
    serve(root, threads, false);
  }

  /** An end that leaves nothing to do wakes no thread. */
  private void serve(Supplier<?> root, Executor threads, boolean needsRelease) {
    mailbox.whenReady(() -> {
      if (needsRelease || mailbox.hasMessages()) {
        threads.execute(() -> answerArrived(root, threads));
      }
    });
  }

  private void answerArrived(Supplier<?> root, Executor threads) {
    boolean isOver = true;
    boolean needsRelease = false;
    lock.lock();
    try {
      if (!objects.has(ROOT)) {
        objects.export(ROOT, root.get());
      }
      isOver = !answerUntilIdle();
      needsRelease = objects.needsRelease();
    } catch (RuntimeException | Error e) {
      mailbox.close(RemoteError.of(e).exception());
    } finally {
      if (isOver) {
        objects.releaseAll();
      }
      lock.unlock();
    }
    if (!isOver) {
      serve(root, threads, needsRelease);
    }
  }

  /** Returns false when the conversation has ended. */
  private boolean answerUntilIdle() {
    while (mailbox.isReady() || keepsThread.getAsBoolean()) {
      if (!(mailbox.take() instanceof ByteReader message)) {
        return false;
      } else if (readFrames(message) != null) {
        throw new DatabaseException(
            SqlState.PROTOCOL_VIOLATION, "a node has sent a reply without a request");
      }
    }
    return true;
  }

  private Object proxy(Class<?> type, long id) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (self, method, arguments) ->
            switch (method.getDeclaringClass() == Object.class ? method.getName() : "") {
              case "equals" -> self == arguments[0];
              case "hashCode" -> System.identityHashCode(self);
              case "toString" -> "remote " + type.getSimpleName();
              default -> {
                RemoteMethod remote = protocol.method(method);
                yield remote.since() <= peerRevision()
                    ? call(self, id, remote, arguments == null ? new Object[0] : arguments)
                    : InvocationHandler.invokeDefault(self, method, arguments);
              }
            });
  }

  private Object imported(ByReference<?, ?> reference, long id) {
    Object proxy = proxy(reference.remote(), id);
    objects.track(proxy, id);
    return reference.use(proxy);
  }

  private long nextId() {
    lastId += 2;
    return lastId;
  }

  // ---- Calling ----

  private @Nullable Object call(
      Object proxy, long target, RemoteMethod method, @Nullable Object[] arguments) {
    lock.lock();
    try {
      if (mailbox.hasEnded()) {
        throw mailbox.failure();
      }
      if (queued.size() > MAX_QUEUED_BYTES && lock.getHoldCount() == 1) {
        send();
      }
      long resultId = nextId();
      queue(
          CALL,
          out -> {
            out.putVarLong(target);
            out.putInt(method.id());
            out.putVarLong(resultId);
            writeArguments(method, arguments, out);
          });
      return result(method, resultId);
    } finally {
      lock.unlock();
      Reference.reachabilityFence(proxy);
    }
  }

  private void writeArguments(RemoteMethod method, @Nullable Object[] arguments, ByteWriter out) {
    for (int i = 0; i < arguments.length; i++) {
      switch (method.parameters().get(i)) {
        case Value(Codec codec) -> codec.write(arguments[i], out, catalog.get());
        case RemoteMethod.Reference(ByReference<?, ?> type) -> {
          out.putVarLong(nextId());
          objects.export(lastId, type.serve(requireNonNull(arguments[i])));
        }
        case Empty _ -> {
          out.putVarLong(nextId());
          mailbox.forward(lastId, (CompletableFuture<?>) requireNonNull(arguments[i]));
        }
      }
    }
  }

  private @Nullable Object result(RemoteMethod method, long resultId) {
    if (method.result() instanceof RemoteMethod.Reference(ByReference<?, ?> type)) {
      return imported(type, resultId);
    } else if (method.isPipelined()) {
      return method.result() == Empty.SIGNAL ? mailbox.expect(resultId) : null;
    }
    send();
    if (method.result() == Empty.SIGNAL) {
      return mailbox.expect(resultId);
    }
    Reply reply = answerUntilReply();
    if (reply == null) {
      throw mailbox.failure();
    } else if (reply.failed()) {
      throw requireNonNull(mailbox.link().readError(reply.in()));
    }
    return method.result() instanceof Value(Codec codec)
        ? codec.read(reply.in(), catalog.get())
        : null;
  }

  /** Nothing is queued if the frame cannot be encoded. */
  private void queue(int kind, Consumer<ByteWriter> body) {
    ByteWriter frame = new ByteWriter(64);
    frame.putByte(STATUS);
    frame.putVarLong(status.getAsLong() | (long) Since.CURRENT << REVISION_SHIFT);
    frame.putByte(kind);
    body.accept(frame);
    objects.forEachUnused(id -> {
      queued.putByte(RELEASE);
      queued.putVarLong(id);
    });
    queued.putBytes(frame.array(), 0, frame.size());
  }

  private void send() {
    mailbox.send(queued);
    queued = new ByteWriter(0);
  }

  // ---- Answering ----

  private record Reply(boolean failed, ByteReader in) {}

  /** Runs the other side's calls until its reply arrives; null when the conversation ends first. */
  private @Nullable Reply answerUntilReply() {
    try {
      while (mailbox.take() instanceof ByteReader message) {
        if (readFrames(message) instanceof Reply reply) {
          return reply;
        }
      }
    } catch (RuntimeException | Error e) {
      mailbox.close(RemoteError.of(e).exception());
    }
    return null;
  }

  /** Runs the calls of a message, and returns the reply that it ends with, if any. */
  private @Nullable Reply readFrames(ByteReader in) {
    while (in.remaining() > 0) {
      int kind = in.getByte();
      switch (kind) {
        case STATUS -> {
          long packed = in.getVarLong();
          peerStatus = packed & ((1L << REVISION_SHIFT) - 1);
          mailbox.link().setPeerRevision((int) (packed >>> REVISION_SHIFT));
        }
        case RELEASE -> objects.release(in.getVarLong());
        case CALL -> answer(in);
        case RETURN, FAILURE -> {
          return new Reply(kind == FAILURE, in);
        }
        default -> throw in.corrupt("a frame of the unknown kind " + kind);
      }
    }
    return null;
  }

  private void answer(ByteReader in) {
    long target = in.getVarLong();
    RemoteMethod method = protocol.method(in.getInt());
    long resultId = in.getVarLong();
    @Nullable Object[] arguments = readArguments(method, in);
    if (objects.hasFailed(target) && method.result() == Empty.VOID && method.isPipelined()) {
      return; // The next call that waits raises the error.
    }
    try {
      succeed(method, resultId, method.method().invoke(objects.get(target), arguments));
    } catch (InvocationTargetException e) {
      fail(method, resultId, requireNonNull(e.getCause()));
    } catch (IllegalAccessException | RuntimeException | OutOfMemoryError e) {
      fail(method, resultId, e);
    }
  }

  private @Nullable Object[] readArguments(RemoteMethod method, ByteReader in) {
    @Nullable Object[] arguments = new Object[method.parameters().size()];
    for (int i = 0; i < arguments.length; i++) {
      arguments[i] =
          switch (method.parameters().get(i)) {
            case Value(Codec codec) -> codec.read(in, catalog.get());
            case RemoteMethod.Reference(ByReference<?, ?> type) -> imported(type, in.getVarLong());
            case Empty _ -> mailbox.expect(in.getVarLong());
          };
    }
    return arguments;
  }

  private void succeed(RemoteMethod method, long resultId, @Nullable Object result) {
    if (method.result() instanceof RemoteMethod.Reference(ByReference<?, ?> reference)) {
      objects.export(resultId, reference.serve(requireNonNull(result)));
    } else if (result instanceof CompletableFuture<?> future) {
      mailbox.forward(resultId, future);
    } else if (!method.isPipelined()) {
      queue(
          RETURN,
          out -> {
            if (method.result() instanceof Value(Codec codec)) {
              codec.write(result, out, catalog.get());
            }
          });
      send();
    }
  }

  private void fail(RemoteMethod method, long resultId, Throwable failure) {
    if (method.result() instanceof RemoteMethod.Reference) {
      objects.export(resultId, RemoteError.of(failure));
    } else if (method.result() == Empty.SIGNAL) {
      mailbox.forward(resultId, CompletableFuture.failedFuture(failure));
    } else if (method.isPipelined()) {
      throw RemoteError.of(failure).exception();
    } else {
      queue(FAILURE, out -> mailbox.link().writeError(failure, out));
      send();
    }
  }

  @Override
  public void close() {
    mailbox.close(null);
    lock.lock();
    try {
      objects.releaseAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void closeLater() {
    mailbox.closeLater();
    close();
  }
}
