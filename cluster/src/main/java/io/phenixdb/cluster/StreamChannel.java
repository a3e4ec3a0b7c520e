package io.phenixdb.cluster;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.NodeChannel;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.thirdparty.io.netty.util.internal.ThreadExecutorMap;
import org.jspecify.annotations.Nullable;

/**
 * One end of a {@link NodeChannel} over a bidirectional gRPC stream. A message is sent in chunks,
 * each prefixed by a continuation byte. With batches, short messages collect until the network
 * thread is free to send them as one chunk. Thread-safe.
 */
final class StreamChannel implements NodeChannel, StreamObserver<byte[]> {
  private static final int PIECE_BYTES = 1 << 20;
  private static final byte LAST = 0;
  private static final byte MORE = 1;
  private static final byte BATCH = 2;
  private static final int MAX_BATCH_BYTES = 32 << 10;

  private final BooleanSupplier isWanted;
  private final AtomicBoolean ended = new AtomicBoolean();

  /** The pieces of the next message; gRPC calls one method at a time. */
  private ByteArrayOutputStream arriving = new ByteArrayOutputStream();

  private volatile @Nullable Receiver receiver;

  /** Guarded by this object; null once closed. */
  private @Nullable StreamObserver<byte[]> out;

  // Guarded by this object.
  private final ByteWriter batch = new ByteWriter(0);
  private boolean isFlushDue;

  private volatile boolean allowsBatches;

  /** Known once it has delivered a chunk. */
  private volatile @Nullable Executor networkThread;

  /**
   * A channel that is not connected yet.
   *
   * @param isWanted whether the other side is still the right one
   */
  StreamChannel(BooleanSupplier isWanted) {
    this.isWanted = isWanted;
  }

  /** A channel that has ended before it began, and drops what arrives. */
  static StreamChannel refused() {
    StreamChannel channel = new StreamChannel(() -> false);
    channel.ended.set(true);
    return channel;
  }

  /** Names who is given what arrives; called before anything can. */
  void receiveWith(Receiver to) {
    receiver = to;
  }

  /** Names the stream to the other side. */
  synchronized void sendTo(StreamObserver<byte[]> stream) {
    if (ended.get()) {
      stream.onCompleted();
    } else {
      out = stream;
    }
  }

  @Override
  public void allowBatches() {
    allowsBatches = true;
  }

  @Override
  public void send(byte[] message) {
    synchronized (this) {
      sendLater(message);
      if (batch.size() == 0 || isFlushDue) {
        return;
      }
      isFlushDue = true;
    }
    try {
      Objects.requireNonNull(networkThread).execute(this::flush);
    } catch (RejectedExecutionException stopped) {
      flush();
    }
  }

  @Override
  public synchronized void sendLater(byte[] message) {
    if (!allowsBatches
        || networkThread == null
        || batch.size() + message.length > MAX_BATCH_BYTES) {
      flush();
      sendAlone(message);
      return;
    }
    if (batch.size() == 0) {
      batch.putByte(BATCH);
    }
    batch.putSizedBytes(message);
  }

  private synchronized void flush() {
    isFlushDue = false;
    if (batch.size() > 0 && out != null) {
      out.onNext(batch.toByteArray());
    }
    batch.clear();
  }

  private void sendAlone(byte[] message) {
    int from = 0;
    for (boolean more = true; more && out != null && !ended.get(); ) {
      int length = Math.min(PIECE_BYTES, message.length - from);
      byte[] piece = new byte[1 + length];
      System.arraycopy(message, from, piece, 1, length);
      from += length;
      more = from < message.length;
      piece[0] = more ? MORE : LAST;
      out.onNext(piece);
    }
  }

  @Override
  public boolean isCurrent() {
    return !ended.get() && isWanted.getAsBoolean();
  }

  @Override
  public void close() {
    end("it was closed");
  }

  @Override
  public void onNext(byte[] piece) {
    if (ended.get()) {
      return;
    }
    if (networkThread == null) {
      networkThread = ThreadExecutorMap.currentExecutor();
    }
    if (piece[0] == BATCH) {
      ByteReader in = new ByteReader(piece, "the messages of another node");
      in.skip(1);
      while (in.remaining() > 0 && !ended.get()) {
        Objects.requireNonNull(receiver).receive(in.getSizedBytes());
      }
      return;
    }
    if (piece[0] == LAST && arriving.size() == 0) {
      Objects.requireNonNull(receiver).receive(Arrays.copyOfRange(piece, 1, piece.length));
      return;
    }
    arriving.write(piece, 1, piece.length - 1);
    if (piece[0] == LAST) {
      byte[] message = arriving.toByteArray();
      arriving = new ByteArrayOutputStream();
      Objects.requireNonNull(receiver).receive(message);
    }
  }

  @Override
  public void onError(Throwable failure) {
    Status status = Status.fromThrowable(failure);
    end(status.getCode() + " " + Objects.requireNonNullElse(status.getDescription(), ""));
  }

  @Override
  public void onCompleted() {
    end("the other node has closed the channel");
  }

  /** Ends the channel, and tells the receiver why. */
  void end(String reason) {
    if (ended.getAndSet(true)) {
      return;
    }
    synchronized (this) {
      flush();
      if (out != null) {
        out.onCompleted();
        out = null;
      }
    }
    Objects.requireNonNull(receiver).end(reason);
  }
}
