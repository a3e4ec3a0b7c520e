package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.engine.NodeChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.netty.channel.DefaultEventLoop;
import org.junit.jupiter.api.Test;

class StreamChannelTest {
  private final List<byte[]> received = new CopyOnWriteArrayList<>();

  private StreamChannel channel(List<byte[]> messages) {
    StreamChannel channel = new StreamChannel(() -> true);
    channel.receiveWith(
        new NodeChannel.Receiver() {
          @Override
          public void receive(byte[] message) {
            messages.add(message);
          }

          @Override
          public void end(String reason) {}
        });
    return channel;
  }

  @Test
  void batchedAndChunkedMessagesArriveWholeAndInOrder() throws Exception {
    Random random = new Random(Long.getLong("phenix.test.seed", 1));
    StreamChannel sender = channel(new ArrayList<>());
    sender.sendTo(channel(received));
    sender.allowBatches();
    DefaultEventLoop network = new DefaultEventLoop();
    try {
      network.submit(() -> sender.onNext(new byte[1])).get();
      List<byte[]> sent = new ArrayList<>(List.of(new byte[] {1}));
      sender.sendLater(sent.getFirst());
      assertEquals(List.of(), received);
      for (int i = 0; i < 200; i++) {
        byte[] message = new byte[random.nextInt(1 << random.nextInt(22))];
        random.nextBytes(message);
        sent.add(message);
        sender.send(message);
      }
      network.submit(() -> {}).get();
      assertArrayEquals(sent.toArray(), received.toArray());
    } finally {
      network.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }
  }
}
