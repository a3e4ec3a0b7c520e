package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.session.CopySource;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.type.DataType;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rows of a COPY FROM STDIN on the leader, which asks the follower for them part by part. */
final class ForwardedCopy implements CopySource {
  private final Function<Reply.CopyWanted, Message<Request>> follower;

  ForwardedCopy(Function<Reply.CopyWanted, Message<Request>> follower) {
    this.follower = follower;
  }

  private Message<Request> next(Reply.CopyWanted wanted) {
    Message<Request> part = follower.apply(wanted);
    if (((Request.CopyRows) part.head().call()).failure() instanceof Reply.Failed failure) {
      throw failure.exception();
    }
    return part;
  }

  @Override
  public InputStream text(int fields) {
    Reply.CopyWanted wanted = new Reply.CopyWanted(fields, List.of());
    return new InputStream() {
      private ByteArrayInputStream part = fetch();
      private boolean ended = part.available() == 0;

      private ByteArrayInputStream fetch() {
        ByteReader bytes = next(wanted).attached();
        return new ByteArrayInputStream(bytes.getBytes(bytes.remaining()));
      }

      private ByteArrayInputStream unread() {
        if (part.available() == 0 && !ended) {
          part = fetch();
          ended = part.available() == 0;
        }
        return part;
      }

      @Override
      public int read() {
        return unread().read();
      }

      @Override
      public int read(byte[] bytes, int from, int count) {
        return unread().read(bytes, from, count);
      }
    };
  }

  @Override
  public BatchCursor binary(List<DataType> types) {
    Reply.CopyWanted wanted = new Reply.CopyWanted(types.size(), types);
    return new BatchCursor() {
      private boolean ended;

      @Override
      public @Nullable Batch next() {
        Batch batch = ended ? null : ForwardedCopy.this.next(wanted).nextBatch();
        ended = batch == null;
        return batch;
      }
    };
  }
}
