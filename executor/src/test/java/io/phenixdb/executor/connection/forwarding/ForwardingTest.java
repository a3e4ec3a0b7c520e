package io.phenixdb.executor.connection.forwarding;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.connection.EmbeddedSession;
import io.phenixdb.executor.connection.SessionState;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.PreparingSession;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.IsolationLevel;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What forwarding needs without a cluster; the server's tests use it through both ports. */
class ForwardingTest {
  /** A default method that is not passed on would silently do nothing on a follower. */
  @Test
  void everyMethodOfASessionAndAStatementIsImplemented() throws NoSuchMethodException {
    Map<Class<?>, Class<?>> implementations =
        Map.of(
            Session.class,
            ForwardingSession.class,
            PreparedStatement.class,
            ForwardingStatement.class);
    for (Map.Entry<Class<?>, Class<?>> pair : implementations.entrySet()) {
      for (Method method : pair.getKey().getMethods()) {
        Method found = pair.getValue().getMethod(method.getName(), method.getParameterTypes());
        // The defaults of prepare all end in plan, which is abstract.
        if (!List.of(PreparingSession.class, TransactionalSession.class)
            .contains(found.getDeclaringClass())) {
          assertEquals(pair.getValue(), found.getDeclaringClass(), method::toString);
        }
      }
    }
  }

  @Test
  void parametersComeBackAsTheyWere() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      Instant moment = Instant.ofEpochSecond(random.nextInt() * 50L, random.nextInt(1_000_000_000));
      OffsetDateTime there = moment.atOffset(ZoneOffset.ofHours(random.nextInt(-12, 13)));
      @Nullable Object[] values = {
        null,
        "\uD83D\uDE00'" + random.nextInt(),
        random.nextLong(),
        (short) random.nextInt(),
        Double.longBitsToDouble(random.nextLong()),
        Float.intBitsToFloat(random.nextInt()),
        BigDecimal.valueOf(random.nextLong(), random.nextInt(-40, 40)),
        new UUID(random.nextLong(), random.nextLong()),
        moment,
        there,
        there.toLocalDateTime(),
        there.toLocalDate(),
        there.toLocalTime(),
        Duration.ofNanos(random.nextLong()),
        Period.of(random.nextInt(-9, 9), random.nextInt(-20, 20), random.nextInt(99)),
        new byte[random.nextInt(3)],
        new float[] {random.nextFloat(), Float.NaN},
        new @Nullable Object[] {random.nextInt(), null, new Object[] {random.nextBoolean()}}
      };
      ByteWriter out = new ByteWriter(0);
      ParameterCodec.write(Arrays.asList(values), List.of(), new JavaValues(ZoneOffset.UTC), out);
      assertArrayEquals(
          values,
          ParameterCodec.read(new ByteReader(out.toByteArray(), "a test")).toArray(),
          "seed " + seed);
    }
  }

  @Test
  void aSessionTakesOverTheStateOfAnother() {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        EmbeddedSession first = (EmbeddedSession) database.connect("me");
        EmbeddedSession second = (EmbeddedSession) database.connect("me")) {
      SessionState initial = SessionState.of(second);

      first.setOption("timezone", "UTC+3");
      first.setOption("app.tenant", "a");
      first.setOption("synchronous_commit", "off");
      first.setSchema("sys");
      first.setIsolation(IsolationLevel.SERIALIZABLE);
      first.setAutoCommit(false);
      SessionState.of(first).applyTo(second);
      assertEquals(SessionState.of(first), SessionState.of(second));
      assertEquals(first.zone(), second.zone());
      initial.applyTo(second);
      assertEquals(initial, SessionState.of(second));
    }
  }
}
