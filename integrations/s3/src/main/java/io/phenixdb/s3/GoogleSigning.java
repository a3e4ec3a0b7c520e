package io.phenixdb.s3;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.scheme.AwsV4AuthScheme;
import software.amazon.awssdk.http.auth.spi.scheme.AuthScheme;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignRequest;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignedRequest;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.IdentityProvider;
import software.amazon.awssdk.identity.spi.IdentityProviders;

/**
 * Signs a request in the dialect of Google Cloud Storage, {@code GOOG4-HMAC-SHA256}. That is
 * Signature Version 4 under other names, with the same HMAC keys. Google's precondition needs it: a
 * request with both {@code x-goog-} and {@code x-amz-} headers is refused, and AWS's signature adds
 * the latter. For requests without a query. Stateless.
 */
final class GoogleSigning
    implements AuthScheme<AwsCredentialsIdentity>, HttpSigner<AwsCredentialsIdentity> {
  private static final String ALGORITHM = "GOOG4-HMAC-SHA256";

  /** The signed Content-MD5 header covers the content. */
  private static final String PAYLOAD = "UNSIGNED-PAYLOAD";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** It takes the place of AWS's scheme. */
  @Override
  public String schemeId() {
    return AwsV4AuthScheme.SCHEME_ID;
  }

  @Override
  public IdentityProvider<AwsCredentialsIdentity> identityProvider(IdentityProviders providers) {
    return providers.identityProvider(AwsCredentialsIdentity.class);
  }

  @Override
  public HttpSigner<AwsCredentialsIdentity> signer() {
    return this;
  }

  @Override
  public SignedRequest sign(SignRequest<? extends AwsCredentialsIdentity> request) {
    return SignedRequest.builder()
        .request(sign(request.request(), request.identity()))
        .payload(request.payload().orElse(null))
        .build();
  }

  @Override
  public CompletableFuture<AsyncSignedRequest> signAsync(
      AsyncSignRequest<? extends AwsCredentialsIdentity> request) {
    return CompletableFuture.completedFuture(
        AsyncSignedRequest.builder()
            .request(sign(request.request(), request.identity()))
            .payload(request.payload().orElse(null))
            .build());
  }

  private static SdkHttpRequest sign(SdkHttpRequest request, AwsCredentialsIdentity key) {
    String time = TIME.format(Instant.now());
    SdkHttpRequest.Builder signed = request.toBuilder();
    Map<String, String> covered = new TreeMap<>();
    request.forEachHeader((name, values) -> {
      String lower = name.toLowerCase(Locale.ROOT);
      if (lower.startsWith("x-amz-")) {
        signed.removeHeader(name);
      } else if (lower.startsWith("x-goog-") || lower.equals("content-md5")) {
        covered.put(lower, String.join(",", values));
      }
    });
    covered.put("host", request.getUri().getAuthority());
    covered.put("x-goog-content-sha256", PAYLOAD);
    covered.put("x-goog-date", time);
    covered.forEach(signed::putHeader);

    String names = String.join(";", covered.keySet());
    StringBuilder headers = new StringBuilder();
    covered.forEach((name, value) -> headers.append(name).append(':').append(value).append('\n'));
    String canonical =
        String.join(
            "\n", request.method().name(), request.encodedPath(), "", headers, names, PAYLOAD);
    List<String> scope = List.of(time.substring(0, 8), "auto", "storage", "goog4_request");
    String credential = key.accessKeyId() + "/" + String.join("/", scope);
    String signature = signature(key.secretAccessKey(), time, scope, canonical);
    return signed
        .putHeader(
            "Authorization",
            "%s Credential=%s, SignedHeaders=%s, Signature=%s"
                .formatted(ALGORITHM, credential, names, signature))
        .build();
  }

  private static String signature(
      String secret, String time, List<String> scope, String canonical) {
    try {
      byte[] key = ("GOOG4" + secret).getBytes(StandardCharsets.UTF_8);
      for (String part : scope) {
        key = hmac(key, part);
      }
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(canonical.getBytes(StandardCharsets.UTF_8));
      String text =
          String.join(
              "\n", ALGORITHM, time, String.join("/", scope), HexFormat.of().formatHex(digest));
      return HexFormat.of().formatHex(hmac(key, text));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has SHA-256 and its HMAC", e);
    }
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
  }
}
