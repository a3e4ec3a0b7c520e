package io.phenixdb.s3;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Translates failed S3 requests into errors for users. Stateless. */
final class S3Errors {
  /** The SDK joins the failures of all sources of credentials into one message. */
  private static final Pattern WEB_IDENTITY_FAILURE =
      Pattern.compile("WebIdentity\\w*Provider\\(\\): (.*?), \\w+Provider\\(");

  private S3Errors() {}

  /**
   * The error to throw: XX001 for an object that is missing, 58030 for everything else.
   *
   * @param what the attempt: "read"
   */
  static DatabaseException of(String what, String address, String bucket, SdkException e) {
    String attempt = "cannot " + what + " " + address + ": ";
    if (e instanceof S3Exception answer) {
      String told = told(answer);
      return switch (answer.statusCode()) {
        case 401, 403 ->
            failed(attempt + "the store refuses it (" + told + "); look at the credentials", e);
        case 404 ->
            lacksBucket(answer)
                ? failed(attempt + "there is no bucket " + bucket + "; make it first", e)
                : new DatabaseException(
                    SqlState.DATA_CORRUPTED, address + " is missing; restore it from a backup", e);
        case 416 ->
            new DatabaseException(
                SqlState.DATA_CORRUPTED, address + " is damaged: it is cut off", e);
        default -> failed(attempt + "the store answers " + told, e);
      };
    }
    if (e instanceof ApiCallTimeoutException || e instanceof ApiCallAttemptTimeoutException) {
      return failed(attempt + "the store does not answer in time (s3_timeout_seconds)", e);
    }
    if (String.valueOf(e.getMessage()).contains("Unable to load credentials")) {
      Matcher identity = WEB_IDENTITY_FAILURE.matcher(String.valueOf(e.getMessage()));
      boolean hasIdentity =
          SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().isPresent();
      return failed(
          attempt
              + (hasIdentity && identity.find()
                  ? "the web identity gives no credentials: " + identity.group(1)
                  : "there are no credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"),
          e);
    }
    return failed(attempt + reason(e), e);
  }

  static boolean lacksBucket(S3Exception answer) {
    return answer.awsErrorDetails() != null
        && "NoSuchBucket".equals(answer.awsErrorDetails().errorCode());
  }

  /** The status, and the store's own code and explanation. */
  private static String told(S3Exception answer) {
    AwsErrorDetails details = answer.awsErrorDetails();
    String code = details == null ? null : details.errorCode();
    String message = details == null ? null : details.errorMessage();
    return answer.statusCode()
        + (code == null || code.isEmpty() ? "" : " " + code)
        + (message == null || message.isEmpty() ? "" : ": " + message);
  }

  private static DatabaseException failed(String message, SdkException e) {
    return new DatabaseException(SqlState.IO_ERROR, message, e);
  }

  /** The SDK wraps what the network says in sentences about itself. */
  private static String reason(Throwable e) {
    Throwable inmost = e;
    while (inmost.getCause() != null) {
      inmost = inmost.getCause();
    }
    return inmost.getMessage() == null ? inmost.toString() : inmost.getMessage();
  }
}
