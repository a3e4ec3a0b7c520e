package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.json.JsonText;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A master key in the transit engine of HashiCorp Vault, which it never leaves: Vault wraps and
 * unwraps. The token comes from where Vault's own tools look for it. The parts of schema keys are
 * not in Vault, but in a folder whose path follows a {@code #}.
 */
final class VaultKeys implements MasterKeys {
  /** What {@code encryption_key} begins with. */
  static final String PREFIX = "vault:";

  /** How people write it. */
  static final String EXAMPLE = "vault:https://HOST:8200/transit/KEY#/FOLDER/FOR/KEYS/OF/SCHEMAS";

  private static final Pattern ADDRESS =
      Pattern.compile("(https?://[^/?#@\\s]+)/([^?#\\s]+)/([^/?#\\s]+)(?:#(.+))?");
  private static final Pattern VERSION = Pattern.compile("vault:(v[0-9]+):.+");
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private final String server;
  private final String engine;
  private final String key;
  private final @Nullable Path parts;
  private final Map<String, String> environment;

  /**
   * A key.
   *
   * @param address such as {@code https://vault.example.org:8200/transit/shop}
   * @param environment has {@code VAULT_TOKEN} and, if needed, {@code VAULT_NAMESPACE}
   * @throws DatabaseException 22023 when it names none
   */
  VaultKeys(String address, Map<String, String> environment) {
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "encryption_key names no key in Vault; write vault:https://HOST:8200/transit/KEY, where"
              + " transit is the path of the engine");
    }
    this.server = parts.group(1);
    this.engine = parts.group(2);
    this.key = parts.group(3);
    this.parts = parts.group(4) == null ? null : Path.of(parts.group(4));
    this.environment = environment;
  }

  @Override
  public String location() {
    return PREFIX + server + "/" + engine + "/" + key + (parts == null ? "" : "#" + parts);
  }

  @Override
  public @Nullable KeyParts parts() {
    return parts == null ? null : new KeyParts(parts);
  }

  @Override
  public WrappedKey wrap(DataKey data) {
    String plain = Base64.getEncoder().encodeToString(data.bytes());
    String wrapped = ask("encrypt", "plaintext", plain, "ciphertext");
    Matcher version = VERSION.matcher(wrapped);
    if (!version.matches()) {
      throw refused("it has answered with no wrapped key");
    }
    return new WrappedKey(data.id(), key + ":" + version.group(1), wrapped);
  }

  @Override
  public DataKey unwrap(WrappedKey wrapped) {
    String plain = ask("decrypt", "ciphertext", wrapped.wrapped(), "plaintext");
    try {
      return new DataKey((int) wrapped.id(), Base64.getDecoder().decode(plain));
    } catch (IllegalArgumentException e) {
      throw refused("it has answered with no key");
    }
  }

  /**
   * Extends the life of the token as far as Vault allows.
   *
   * @return seconds that it is valid from now on; 0 when it does not expire
   */
  long renewToken() {
    Map<?, ?> token = call("auth/token/lookup-self", null, "data");
    Object seconds =
        Boolean.TRUE.equals(token.get("renewable"))
            ? call("auth/token/renew-self", Map.of(), "auth").get("lease_duration")
            : token.get("ttl");
    return seconds instanceof Long known ? known : 0;
  }

  private String ask(String verb, String name, String value, String wanted) {
    Map<?, ?> data = call(engine + "/" + verb + "/" + key, Map.of(name, value), "data");
    if (data.get(wanted) instanceof String found) {
      return found;
    }
    throw refused("its answer has no " + wanted);
  }

  /** Sends a POST, or a GET without content; returns a member of the answer. */
  private Map<?, ?> call(String path, @Nullable Map<String, Object> content, String member) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server + "/v1/" + path))
            .timeout(PATIENCE)
            .header("X-Vault-Token", token());
    if (content != null) {
      request.POST(BodyPublishers.ofString(JsonText.write(content)));
    }
    String namespace = environment.getOrDefault("VAULT_NAMESPACE", "");
    if (!namespace.isEmpty()) {
      request.header("X-Vault-Namespace", namespace);
    }
    HttpResponse<String> answer = send(request.build());
    Object json = body(answer);
    if (answer.statusCode() == 200
        && json instanceof Map<?, ?> map
        && map.get(member) instanceof Map<?, ?> found) {
      return found;
    }
    Object errors = json instanceof Map<?, ?> map ? map.get("errors") : null;
    String reason =
        "HTTP status "
            + answer.statusCode()
            + (errors instanceof List<?> list && !list.isEmpty() ? ", " + list : "");
    throw answer.statusCode() >= 500 ? away(reason, null) : refused(reason);
  }

  private static Object body(HttpResponse<String> answer) {
    try {
      Object json = JsonText.read(answer.body(), "the answer of Vault");
      return json == null ? "" : json;
    } catch (DatabaseException e) {
      return ""; // A proxy's page, say; the status tells enough.
    }
  }

  /** Not interruptible: the answer comes in bounded time. */
  private HttpResponse<String> send(HttpRequest request) {
    try (HttpClient client =
        HttpClient.newBuilder()
            .connectTimeout(PATIENCE)
            .followRedirects(HttpClient.Redirect.NORMAL) // From a standby to the active server.
            .build()) {
      return client.sendAsync(request, BodyHandlers.ofString(StandardCharsets.UTF_8)).join();
    } catch (CompletionException e) {
      throw away(String.valueOf(e.getCause()), e);
    }
  }

  private String token() {
    String given = environment.getOrDefault("VAULT_TOKEN", "").strip();
    Path file = Path.of(environment.getOrDefault("HOME", "")).resolve(".vault-token");
    try {
      String found = given.isEmpty() && Files.exists(file) ? Files.readString(file).strip() : given;
      if (found.matches("[\\x21-\\x7E]+")) {
        return found;
      }
    } catch (IOException e) {
      throw refused(file + " cannot be read: " + e.getMessage());
    }
    throw refused("there is no token; put one into the environment variable VAULT_TOKEN");
  }

  private DatabaseException refused(String reason) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "key " + key + " of " + server + "/" + engine + " cannot be used: " + reason);
  }

  private DatabaseException away(String reason, @Nullable Throwable e) {
    return new DatabaseException(
        SqlState.IO_ERROR, "Vault at " + server + " does not answer: " + reason, e);
  }

  @Override
  public String howToAdd() {
    return "make a newer one with: vault write -f " + engine + "/keys/" + key + "/rotate";
  }
}
