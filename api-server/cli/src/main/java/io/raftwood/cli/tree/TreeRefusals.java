package io.raftwood.cli.tree;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** The error messages and exit codes for rejected requests on trees. */
final class TreeRefusals implements ApiRefusals {
  /** The {@code Error} for a tree node that does not exist. */
  static final String NO_SUCH_NODE = "no-such-node";

  /** The {@code Error} for a malformed line in a load. The server's message is passed on. */
  static final String MALFORMED_LINE = "malformed-line";

  private static final String PREFIX = "bad request: ";

  @Override
  public CommandFailedException of(ApiRequest request, ApiResponse reply) {
    Target target = request.target();
    String token = reply.errorToken();
    switch (token) {
      case "no-such-tree":
        return failure(
            ExitCode.NOT_FOUND,
            token,
            target.text()
                + ": there is no such tree; '"
                + target.command("raftwood tree list")
                + "' lists the trees, '"
                + target.command("raftwood tree create")
                + "' creates one");
      case NO_SUCH_NODE:
        return failure(ExitCode.NOT_FOUND, token, target.text() + ": no such tree node");
      case "compare-failed":
        return failure(
            ExitCode.CONFLICT,
            token,
            target.text()
                + " is not as expected, nothing was changed; check it with '"
                + target.reading()
                + "'");
      case MALFORMED_LINE:
        return failure(ExitCode.FAILED, token, said(reply));
      default:
        return failure(ExitCode.FAILED, token, target.text() + ": " + text(request, reply, token));
    }
  }

  private static CommandFailedException failure(int exitCode, String token, String message) {
    return new CommandFailedException(exitCode, token, message);
  }

  private static String text(ApiRequest request, ApiResponse reply, String token) {
    switch (token) {
      case "missing-parameter", "malformed-parameter", "duplicate-parameter", "too-long":
        return said(reply) + "; docs/api/dt.md has the limits";
      case "body-too-large":
        return "it is too long for the node (http.body-max)";
      default:
        return ApiRefusals.ofData(request, reply);
    }
  }

  /** The error message in the response envelope. */
  private static String said(ApiResponse reply) {
    try {
      JSONObject envelope = JSON.parseObject(reply.text());
      String text = envelope == null ? "" : String.valueOf(envelope.get("data"));
      return text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : text;
    } catch (JSONException e) {
      return reply.error();
    }
  }
}
