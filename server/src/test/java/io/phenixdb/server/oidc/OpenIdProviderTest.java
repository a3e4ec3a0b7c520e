package io.phenixdb.server.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Logins while the provider fails, comes back and changes its keys. */
class OpenIdProviderTest {
  private final AtomicInteger keyRequests = new AtomicInteger();
  private volatile boolean down;
  private volatile JWKSet published = new JWKSet();
  private Instant now = Instant.now();
  private HttpServer server;
  private String issuer;
  private OpenIdProvider provider;
  private ECKey first;
  private ECKey second;

  @BeforeEach
  void start() throws IOException, JOSEException {
    first = new ECKeyGenerator(Curve.P_256).keyID("one").generate();
    second = new ECKeyGenerator(Curve.P_256).keyID("two").generate();
    published = new JWKSet(first);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    issuer = "http://127.0.0.1:" + server.getAddress().getPort();
    server.createContext(
        "/",
        exchange -> {
          boolean keys = exchange.getRequestURI().getPath().equals("/keys");
          keyRequests.addAndGet(keys ? 1 : 0);
          String answer =
              keys
                  ? published.toString()
                  : "{\"issuer\": \"%s\", \"jwks_uri\": \"%s/keys\"}".formatted(issuer, issuer);
          exchange.sendResponseHeaders(keys && down ? 503 : 200, 0);
          exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    provider =
        new OpenIdProvider(
            new OpenIdProvider.Options(URI.create(issuer), "phenix", "sub", Map.of()), () -> now);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void login(ECKey key) throws JOSEException {
    SignedJWT token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.ES256).keyID(key.getKeyID()).build(),
            new JWTClaimsSet.Builder()
                .issuer(issuer)
                .audience("phenix")
                .subject("app")
                .expirationTime(Date.from(now.plusSeconds(60)))
                .build());
    token.sign(new ECDSASigner(key));
    assertEquals(List.of("app"), provider.verify(token.serialize()).roles());
  }

  private void assertRefusedOften(String state, ECKey key) {
    int before = keyRequests.get();
    for (int i = 0; i < 5; i++) {
      assertEquals(state, assertThrows(DatabaseException.class, () -> login(key)).code());
    }
    assertEquals(before + 1, keyRequests.get());
  }

  @Test
  void knownKeysOutlastAnOutageAndUnknownOnesBlameTheProvider() throws JOSEException {
    login(first);
    down = true;
    for (int hour = 0; hour < 3; hour++) {
      now = now.plusSeconds(3_600);
      login(first);
    }
    assertRefusedOften("08006", second);
    login(first);
    down = false;
    now = now.plusSeconds(5);
    assertRefusedOften("28P01", second);
  }

  @Test
  void anOutageAtTheStartEndsWithTheProvidersReturn() throws JOSEException {
    down = true;
    assertRefusedOften("08006", first);
    down = false;
    now = now.plusSeconds(5);
    login(first);
  }

  @Test
  void aNewKeyWorksAtOnceAndAWithdrawnOneEndsWithinFiveMinutes() throws JOSEException {
    login(first);
    published = new JWKSet(List.of(first, second));
    login(second);
    published = new JWKSet(second);
    now = now.plusSeconds(300);
    assertEquals("28P01", assertThrows(DatabaseException.class, () -> login(first)).code());
    login(second);
  }
}
