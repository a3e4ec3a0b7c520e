package io.phenixdb.storage.tier.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Keys in a server that speaks as Vault's transit engine does. */
class VaultKeysTest {
  private static final Map<String, String> TOKEN = Map.of("VAULT_TOKEN", "s.secret");

  private final List<String> wrapped = new ArrayList<>();
  private HttpServer server;
  private int version = 1;
  private boolean isSealed;
  private volatile long nowSeconds;
  private volatile long expirySeconds = 600;
  private volatile boolean renewable = true;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/v1/infra/transit/", this::answer);
    server.createContext("/v1/auth/token/", this::answerForToken);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  /** Remembers what it wraps instead of encrypting it: the number is as good. */
  private void answer(HttpExchange exchange) throws IOException {
    String text = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Map<?, ?> request = (Map<?, ?>) JsonText.read(text, "a request");
    String path = exchange.getRequestURI().getPath();
    if (isSealed) {
      answer(exchange, 503, Map.of("errors", List.of("Vault is sealed")));
    } else if (!"s.secret".equals(exchange.getRequestHeaders().getFirst("X-Vault-Token"))) {
      answer(exchange, 403, Map.of("errors", List.of("permission denied")));
    } else if (path.endsWith("/encrypt/shop")) {
      wrapped.add(String.valueOf(request.get("plaintext")));
      String ciphertext = "vault:v" + version + ":" + (wrapped.size() - 1);
      answer(exchange, 200, Map.of("data", Map.of("ciphertext", ciphertext, "key_version", 1L)));
    } else if (path.endsWith("/decrypt/shop")) {
      String given = String.valueOf(request.get("ciphertext"));
      int number = Integer.parseInt(given.substring(given.lastIndexOf(':') + 1));
      answer(exchange, 200, Map.of("data", Map.of("plaintext", wrapped.get(number))));
    } else {
      answer(exchange, 400, Map.of("errors", List.of("encryption key not found")));
    }
  }

  private static void answer(HttpExchange exchange, int status, Map<String, Object> body)
      throws IOException {
    byte[] bytes = JsonText.write(body).getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  private void answerForToken(HttpExchange exchange) throws IOException {
    if (nowSeconds >= expirySeconds) {
      answer(exchange, 403, Map.of("errors", List.of("permission denied", "invalid token")));
    } else if (exchange.getRequestURI().getPath().endsWith("/renew-self")) {
      expirySeconds = nowSeconds + 600;
      answer(exchange, 200, Map.of("auth", Map.of("lease_duration", 600L)));
    } else {
      answer(
          exchange,
          200,
          Map.of("data", Map.of("ttl", expirySeconds - nowSeconds, "renewable", renewable)));
    }
  }

  private double secondsLeftAfter(VaultToken token, long seconds) {
    for (long end = nowSeconds + seconds; nowSeconds < end; nowSeconds += 10) {
      token.renewIfDue();
    }
    return token.secondsLeft();
  }

  @Test
  void aTokenIsRenewedForAsLongAsVaultAllows() {
    VaultToken token =
        new VaultToken(
            new VaultKeys(address("shop"), TOKEN), () -> TimeUnit.SECONDS.toNanos(nowSeconds));
    assertEquals(400, secondsLeftAfter(token, 2_000));
    assertEquals(2_400, expirySeconds);
    renewable = false;
    assertEquals(100, secondsLeftAfter(token, 300));
    assertEquals(0, secondsLeftAfter(token, 200));
  }

  private String address(String key) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/infra/transit/" + key;
  }

  @Test
  void aKeyIsWrappedAndUnwrappedThere() {
    VaultKeys vault = new VaultKeys(address("shop"), TOKEN);
    assertEquals("vault:" + address("shop"), vault.location());
    DataKey key = DataKey.random(3);
    WrappedKey first = vault.wrap(key);
    assertEquals("shop:v1", first.masterKey());
    version = 2;
    assertEquals("shop:v2", vault.wrap(key).masterKey());
    DataKey back = vault.unwrap(first);
    assertEquals(3, back.id());
    assertArrayEquals(key.bytes(), back.bytes());
  }

  @Test
  void partsOfKeysAreInTheFolderThatIsNamedWithIt() {
    assertNull(new VaultKeys(address("shop"), TOKEN).parts());
    VaultKeys vault = new VaultKeys(address("shop") + "#/etc/phenix/shop.schemas", TOKEN);
    KeyParts parts = vault.parts();
    assertNotNull(parts);
    assertEquals(Path.of("/etc/phenix/shop.schemas"), parts.folder());
    assertEquals("vault:" + address("shop") + "#/etc/phenix/shop.schemas", vault.location());
    DataKey key = DataKey.random(3);
    assertArrayEquals(key.bytes(), vault.unwrap(vault.wrap(key)).bytes());
  }

  private static DatabaseException refused(VaultKeys vault) {
    return assertThrows(DatabaseException.class, () -> vault.wrap(DataKey.random(1)));
  }

  @Test
  void whatIsMissingIsToldWithoutTheToken() {
    DatabaseException wrong = refused(new VaultKeys(address("shop"), Map.of("VAULT_TOKEN", "s.x")));
    assertEquals(SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, wrong.state());
    assertTrue(String.valueOf(wrong.getMessage()).contains("permission denied"));
    assertFalse(String.valueOf(wrong.getMessage()).contains("s.x"));
    DatabaseException none = refused(new VaultKeys(address("shop"), Map.of("HOME", "/nowhere")));
    assertTrue(String.valueOf(none.getMessage()).contains("VAULT_TOKEN"));
    DatabaseException unknown = refused(new VaultKeys(address("other"), TOKEN));
    assertTrue(String.valueOf(unknown.getMessage()).contains("encryption key not found"));
    isSealed = true;
    assertEquals(SqlState.IO_ERROR, refused(new VaultKeys(address("shop"), TOKEN)).state());
    server.stop(0);
    assertEquals(SqlState.IO_ERROR, refused(new VaultKeys(address("shop"), TOKEN)).state());
    for (String address : List.of("", "https://host", "https://host/shop", "ftp://host/a/b")) {
      assertEquals(
          SqlState.INVALID_ARGUMENT,
          assertThrows(DatabaseException.class, () -> new VaultKeys(address, TOKEN)).state());
    }
  }
}
