package io.phenixdb.cluster;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Keeps requests about a log away until it is open: one that comes in the middle of that has Ratis
 * fail to open it. The other nodes ask again. It also tells of the notices with which a leader says
 * that it lacks entries for this node. Thread-safe.
 */
final class Gate implements ServerInterceptor {
  private static final String NOT_READY = "the log is not ready";
  private static final String LOG = RaftServerProtocolServiceGrpc.SERVICE_NAME;

  private final Map<ByteString, LongConsumer> open = new ConcurrentHashMap<>();

  /** By group, the last entries that came on a shared stream. */
  private final Map<ByteString, CompletableFuture<Void>> writing = new ConcurrentHashMap<>();

  /**
   * Lets the requests of a group through from now on.
   *
   * @param listener is told of each notice, and with which entry the leader's log begins
   */
  void open(RaftGroupId group, LongConsumer listener) {
    open.put(group.toByteString(), listener);
  }

  void close(RaftGroupId group) {
    open.remove(group.toByteString());
    writing.remove(group.toByteString());
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    if (!LOG.equals(call.getMethodDescriptor().getServiceName())) {
      return next.startCall(call, headers);
    }
    if (open.isEmpty()) {
      refuse(call);
      return new ServerCall.Listener<>() {};
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q message) {
        if (refused) {
          return;
        }
        refused = !admits(message);
        if (refused) {
          refuse(call);
        } else {
          super.onMessage(message);
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  /** Passes on a request of a shared stream. */
  CompletableFuture<AppendEntriesReplyProto> append(
      AppendEntriesRequestProto request, RaftServer server) {
    if (!admits(request)) {
      return CompletableFuture.failedFuture(new IOException(NOT_READY));
    }
    CompletableFuture<Void> synced = new CompletableFuture<>();
    if (request.getEntriesCount() > 0) {
      writing.put(request.getServerRequest().getRaftGroupId().getId(), synced);
    }
    try {
      return server.appendEntriesAsync(request).whenComplete((_, _) -> synced.complete(null));
    } catch (IOException e) {
      synced.complete(null);
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * A leader repeats the entries of a stream that has ended. Ratis would acknowledge them unsynced.
   */
  private boolean mayRepeatUnsynced(Object message, ByteString group) {
    return message instanceof AppendEntriesRequestProto request
        && request.getEntriesCount() > 0
        && writing.get(group) instanceof CompletableFuture<Void> synced
        && !synced.isDone();
  }

  private boolean admits(Object message) {
    RaftRpcRequestProto request =
        switch (message) {
          case AppendEntriesRequestProto entries -> entries.getServerRequest();
          case RequestVoteRequestProto vote -> vote.getServerRequest();
          case InstallSnapshotRequestProto notice -> notice.getServerRequest();
          default -> null;
        };
    if (request == null) {
      return true;
    }
    LongConsumer notices = open.get(request.getRaftGroupId().getId());
    if (notices != null && message instanceof InstallSnapshotRequestProto notice) {
      notices.accept(notice.getNotification().getFirstAvailableTermIndex().getIndex());
    }
    return notices != null && !mayRepeatUnsynced(message, request.getRaftGroupId().getId());
  }

  private static void refuse(ServerCall<?, ?> call) {
    call.close(Status.UNAVAILABLE.withDescription(NOT_READY), new Metadata());
  }
}
