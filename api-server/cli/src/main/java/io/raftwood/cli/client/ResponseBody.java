package io.raftwood.cli.client;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONException;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.json.RecordJson;
import java.util.List;
import java.util.function.Function;

/**
 * Reads the body of an admin response into its record. Methods throw {@link CommandFailedException}
 * if it has another form.
 */
public final class ResponseBody {
  private ResponseBody() {}

  public static <T extends Record> T read(String body, Class<T> type) {
    return parsed(body, json -> RecordJson.read(json, type));
  }

  public static <T extends Record> List<T> list(String body, Class<T> type) {
    return parsed(body, json -> RecordJson.readList(json, type));
  }

  /** The body on one line, with any unknown members. */
  public static String compact(String body) {
    return parsed(body, JSON::toJSONString);
  }

  private static <T> T parsed(String body, Function<Object, T> reader) {
    try {
      Object json = JSON.parse(body);
      if (json == null) {
        throw new JSONException("it is empty");
      }
      return reader.apply(json);
    } catch (JSONException e) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "the node's response is not JSON of the expected form: " + e.getMessage());
    }
  }
}
