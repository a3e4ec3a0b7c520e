package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.grpc.netty.NegotiationType;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/** Asks another node's {@link NodeService}. Thread-safe. */
final class PeerClient implements AutoCloseable {
  private static final int STATUS_SECONDS = 2;

  /** A message of a piece and what is around it. */
  private static final int MAX_MESSAGE_BYTES = 4 << 20;

  /** A node that falls silent in the middle of an answer is given up after so long. */
  private static final int SILENCE_SECONDS = 10;

  private final ManagedChannel channel;
  private final int shard;

  PeerClient(Node node, @Nullable GrpcTlsConfig tls) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(node.host(), node.port())
            .intercept(new DetachedCalls())
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(SILENCE_SECONDS, TimeUnit.SECONDS);
    if (tls == null) {
      builder.negotiationType(NegotiationType.PLAINTEXT);
    } else {
      builder.useTransportSecurity().sslContext(GrpcUtil.buildSslContextForClient(tls));
    }
    this.channel = builder.build();
    this.shard = 0;
  }

  private PeerClient(ManagedChannel channel, int shard) {
    this.channel = channel;
    this.shard = shard;
  }

  /** A client on the same connection that asks the node's replica of a shard. */
  PeerClient about(int other) {
    return new PeerClient(channel, other);
  }

  private byte[] request(String text) {
    return new NodeService.Request(shard, text).toBytes();
  }

  /** Sends an encoded {@link ShardRequest}. Cancelling the future cancels the call. */
  CompletableFuture<byte[]> send(byte[] request, Duration timeout) {
    return send(NodeService.SHARDS, request, timeout);
  }

  CompletableFuture<byte[]> askBallot(Duration timeout) {
    reconnect();
    return send(NodeService.BALLOT, request(""), timeout);
  }

  boolean answersWithin(Duration timeout) {
    return send(NodeService.STATUS, request(""), timeout)
        .handle((_, failure) -> failure == null)
        .join();
  }

  /** Runs an action, which must not wait, whenever the connection is lost. */
  void onDisconnect(Runnable action) {
    ConnectivityState state = channel.getState(false);
    if (state != ConnectivityState.SHUTDOWN) {
      channel.notifyWhenStateChanged(
          state,
          () -> {
            if (state == ConnectivityState.READY) {
              action.run();
            }
            onDisconnect(action);
          });
    }
  }

  /** Whether its last attempt to connect has failed. */
  boolean isUnreachable() {
    return channel.getState(true) == ConnectivityState.TRANSIENT_FAILURE;
  }

  /** Starts connecting if it is not. */
  boolean isConnected() {
    return channel.getState(true) == ConnectivityState.READY;
  }

  private CompletableFuture<byte[]> send(
      MethodDescriptor<byte[], byte[]> method, byte[] request, Duration timeout) {
    var call =
        ClientCalls.futureUnaryCall(
            channel.newCall(
                method,
                CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)),
            request);
    CompletableFuture<byte[]> reply = new CompletableFuture<>();
    call.addListener(
        () -> {
          if (call.state() == Future.State.SUCCESS) {
            reply.complete(call.resultNow());
          } else if (!call.isCancelled()) {
            reply.completeExceptionally(call.exceptionNow());
          }
        },
        Runnable::run);
    var unused = reply.whenComplete((_, _) -> call.cancel(true));
    return reply;
  }

  /** Its status, or null when it does not answer. */
  @Nullable NodeStatus status() {
    return status("");
  }

  /** The same, with a request that {@link NodeService} knows. */
  @Nullable NodeStatus status(String request) {
    return status(request, STATUS_SECONDS);
  }

  /** Asks for its status without waiting; the answer is null when it does not answer. */
  void askStatus(Consumer<@Nullable NodeStatus> answer) {
    ClientCalls.asyncUnaryCall(
        channel.newCall(
            NodeService.STATUS,
            CallOptions.DEFAULT.withDeadlineAfter(STATUS_SECONDS, TimeUnit.SECONDS)),
        request(""),
        new StreamObserver<>() {
          private @Nullable NodeStatus status;

          @Override
          public void onNext(byte[] text) {
            status = NodeStatus.of(new String(text, StandardCharsets.UTF_8));
          }

          @Override
          public void onError(Throwable failure) {
            answer.accept(null);
          }

          @Override
          public void onCompleted() {
            answer.accept(status);
          }
        });
  }

  /** Opens a channel to it, which is current while a condition holds. */
  NodeChannel call(NodeChannel.Receiver receiver, BooleanSupplier isWanted) {
    StreamChannel opened = new StreamChannel(isWanted);
    opened.receiveWith(receiver);
    connect(opened, NodeService.CHANNEL);
    return opened;
  }

  /** Connects a channel that has a receiver. */
  void connect(StreamChannel opened, MethodDescriptor<byte[], byte[]> method) {
    reconnect();
    // Only the receiver of a forwarded session may wait.
    CallOptions options =
        CallOptions.DEFAULT.withExecutor(method.equals(NodeService.CHANNEL) ? null : Runnable::run);
    opened.sendTo(ClientCalls.asyncBidiStreamingCall(channel.newCall(method, options), opened));
  }

  /** Connects again at once if the last attempt has failed. */
  void reconnect() {
    channel.resetConnectBackoff();
  }

  /** Whether it answers; one that is busy may need patience. */
  boolean answers(boolean patiently) {
    return status("", patiently ? SILENCE_SECONDS : STATUS_SECONDS) != null;
  }

  private @Nullable NodeStatus status(String request, int seconds) {
    try {
      byte[] answer =
          ClientCalls.blockingUnaryCall(
              channel,
              NodeService.STATUS,
              CallOptions.DEFAULT.withDeadlineAfter(seconds, TimeUnit.SECONDS),
              request(request));
      return NodeStatus.of(new String(answer, StandardCharsets.UTF_8));
    } catch (StatusRuntimeException e) {
      return null;
    }
  }

  /**
   * What comes with a backup.
   *
   * @param index the entry of the log up to which it has everything
   * @param keys what it needs besides the master key, sealed; nothing with a plain one
   */
  record Copied(TermIndex index, ByteBuffer keys) {}

  /**
   * Copies a backup of its database into a new folder.
   *
   * @param begun told up to which entry of the log it will have everything, before it comes
   */
  Copied copyTo(Path folder, Consumer<TermIndex> begun) throws IOException {
    TermIndex index = TermIndex.valueOf(0, -1);
    Iterator<byte[]> messages =
        ClientCalls.blockingServerStreamingCall(
            channel, NodeService.COPY, CallOptions.DEFAULT, request(""));
    byte[] keys = new byte[0];
    OutputStream out = null;
    try {
      while (messages.hasNext()) {
        byte[] message = messages.next();
        if (message[0] == NodeService.INDEX) {
          index = Membership.parse(text(message));
          begun.accept(index);
        } else if (message[0] == NodeService.KEYS) {
          keys = Arrays.copyOfRange(message, 1, message.length);
        } else if (message[0] == NodeService.FILE) {
          if (out != null) {
            out.close();
          }
          out = create(folder, text(message));
        } else if (message[0] == NodeService.BYTES && out != null) {
          out.write(message, 1, message.length - 1);
        } else {
          throw new IOException(
              "it sends a message of kind " + message[0] + ", which this release does not know");
        }
      }
    } catch (StatusRuntimeException e) {
      throw new IOException("the other node stopped to send its database: " + e.getStatus(), e);
    } finally {
      if (out != null) {
        out.close();
      }
    }
    return new Copied(index, ByteBuffer.wrap(keys));
  }

  /** Its file of some content, to be read while this is open; null when it gives none. */
  @Nullable InputStream fetch(String content) {
    Iterator<byte[]> messages =
        ClientCalls.blockingServerStreamingCall(
            channel, NodeService.FETCH, CallOptions.DEFAULT, request(content));
    Enumeration<InputStream> pieces =
        new Enumeration<>() {
          @Override
          public boolean hasMoreElements() {
            try {
              return messages.hasNext();
            } catch (StatusRuntimeException e) {
              return false; // Who reads it knows how long it should be.
            }
          }

          @Override
          public InputStream nextElement() {
            byte[] message = messages.next();
            return new ByteArrayInputStream(message, 1, message.length - 1);
          }
        };
    return pieces.hasMoreElements() ? new SequenceInputStream(pieces) : null;
  }

  private static String text(byte[] message) {
    return new String(message, 1, message.length - 1, StandardCharsets.UTF_8);
  }

  private static OutputStream create(Path folder, String name) throws IOException {
    Path root = folder.toAbsolutePath().normalize();
    Path file = root.resolve(name).normalize();
    if (!file.startsWith(root)) {
      throw new IOException("a file outside of the database: " + name);
    }
    PrivateFiles.createFolders(Objects.requireNonNull(file.getParent()));
    return Files.newOutputStream(PrivateFiles.createFile(file));
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
