package io.raftwood.server.http;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Chromium with one page, driven by its DevTools protocol: JSON over a WebSocket, which the JDK
 * speaks. For one thread.
 */
public final class Browser implements AutoCloseable {
  private static final Pattern LISTENING = Pattern.compile("DevTools listening on ws://([^/]+)/");
  private static final long RESPONSE_SECONDS = 120;

  /** Set it lower while you write a test, so that a wrong step fails soon. */
  private static final int AWAIT_SECONDS = Integer.getInteger("raftwood.it.browser-seconds", 100);

  private final Process process;
  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<Integer, CompletableFuture<JSONObject>> asked = new ConcurrentHashMap<>();
  private final AtomicInteger lastId = new AtomicInteger();
  private final WebSocket socket;

  private Browser(Process process, String address) throws IOException, InterruptedException {
    this.process = process;
    HttpRequest list =
        HttpRequest.newBuilder(URI.create("http://" + address + "/json/list")).build();
    JSONArray targets =
        JSON.parseArray(client.send(list, HttpResponse.BodyHandlers.ofString()).body());
    String page =
        targets.stream()
            .map(JSONObject.class::cast)
            .filter(target -> target.getString("type").equals("page"))
            .map(target -> target.getString("webSocketDebuggerUrl"))
            .findFirst()
            .orElseThrow();
    this.socket = client.newWebSocketBuilder().buildAsync(URI.create(page), new Answers()).join();
  }

  /** Starts Chromium with its files in {@code directory}; the test is skipped if none runs here. */
  public static Browser start(Path directory) throws InterruptedException {
    try {
      return launch(directory);
    } catch (IOException e) {
      return Assumptions.abort("no chromium: " + e.getMessage());
    }
  }

  private static Browser launch(Path directory) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                "chromium",
                "--headless",
                "--remote-debugging-port=0",
                "--user-data-dir=" + directory,
                "--disable-gpu",
                "--disable-quic",
                "--disable-sync",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-first-run"));
    if (System.getProperty("user.name").equals("root")) {
      // Chromium's sandbox refuses to work for root.
      command.add("--no-sandbox");
    }
    command.add("about:blank");
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new Browser(process, address(process));
  }

  private static String address(Process process) throws IOException {
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    StringBuilder said = new StringBuilder();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      Matcher listening = LISTENING.matcher(line);
      if (listening.find()) {
        // Chromium stands still once the pipe is full.
        Thread drain = new Thread(() -> discard(lines), "chromium-output");
        drain.setDaemon(true);
        drain.start();
        return listening.group(1);
      }
      said.append(line).append('\n');
    }
    throw new IOException("Chromium has ended: " + said);
  }

  private static void discard(BufferedReader lines) {
    try {
      lines.transferTo(Writer.nullWriter());
    } catch (IOException ended) {
      // The browser was closed.
    }
  }

  /** Loads a page. */
  public void open(String address) {
    // Else a page whose address differs only behind # would stay.
    ask("Page.navigate", Map.of("url", "about:blank"));
    ask("Page.navigate", Map.of("url", address));
  }

  /** Makes the page {@code pixels} wide; 0 restores the window's width. */
  public void width(int pixels) {
    ask(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", pixels, "height", 0, "deviceScaleFactor", 0, "mobile", false));
  }

  /** From now on any certificate will do, since Chromium knows no authority of a test. */
  public void acceptCertificates() {
    ask("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
  }

  /**
   * Call it before a test of Back: from a full history Chromium drops the steps of scripts first.
   */
  public void forgetHistory() {
    ask("Page.resetNavigationHistory", Map.of());
  }

  /** Runs a statement in the page. */
  public void run(String script) {
    evaluate(script + "; true");
  }

  /** The first value of {@code expression} that is neither false nor empty. */
  public String await(String expression) {
    return evaluate(
        "new Promise((found, failed) => {"
            + "const end = Date.now() + %d;".formatted(1000 * AWAIT_SECONDS)
            + "const look = () => {"
            + "let value; try { value = ("
            + expression
            + "); } catch {}"
            + "if (value) found(String(value));"
            + "else if (Date.now() > end) failed(new Error(document.body.innerText + ' ' + document.readyState"
            + "+ ' ' + performance.getEntriesByType('resource').map(r => r.name + ' ' + r.duration)));"
            + "else setTimeout(look, 20); };"
            + "look(); })");
  }

  /** Clicks the button, link, folder or box with this text, as soon as there is one. */
  public void press(String label) {
    await(
        "[...document.querySelectorAll('button, a, summary, label')]"
            + ".find(e => e.textContent.trim() === %s).click() ?? true"
                .formatted(JSON.toJSONString(label)));
  }

  /** Presses a button that loads another page, and waits until the present one is gone. */
  public void pressAndLoad(String label) {
    run("window.former = true");
    press(label);
    try {
      await("!window.former");
    } catch (AssertionError gone) {
      // A script that waits in a page fails when that page ends.
    }
  }

  /** Replaces the text of a field, as soon as it is there. */
  public void type(String selector, String text) {
    await(
        "Object.assign(document.querySelector(%s), {value: %s}).dispatchEvent(new Event('input'))"
            .formatted(JSON.toJSONString(selector), JSON.toJSONString(text)));
  }

  /** Waits until the page shows {@code text}; all that it shows then. */
  public String awaitText(String text) {
    return await(
        "document.body.innerText.includes(%s) && document.body.innerText"
            .formatted(JSON.toJSONString(text)));
  }

  private String evaluate(String expression) {
    JSONObject response =
        ask(
            "Runtime.evaluate",
            Map.of("expression", expression, "awaitPromise", true, "returnByValue", true));
    if (response.containsKey("exceptionDetails")) {
      throw new AssertionError(expression + ": " + response.get("exceptionDetails"));
    }
    return String.valueOf(response.getJSONObject("result").get("value"));
  }

  private JSONObject ask(String method, Map<String, Object> parameters) {
    int id = lastId.incrementAndGet();
    CompletableFuture<JSONObject> response = new CompletableFuture<>();
    asked.put(id, response);
    String text = JSON.toJSONString(Map.of("id", id, "method", method, "params", parameters));
    socket.sendText(text, true).join();
    JSONObject said = response.orTimeout(RESPONSE_SECONDS, TimeUnit.SECONDS).join();
    return Optional.ofNullable(said.getJSONObject("result"))
        .orElseThrow(() -> new AssertionError(method + ": " + said));
  }

  @Override
  public void close() {
    socket.abort();
    Stream.concat(process.descendants(), Stream.of(process.toHandle()))
        .forEach(ProcessHandle::destroyForcibly);
    process.onExit().join();
  }

  private final class Answers implements WebSocket.Listener {
    private final StringBuilder text = new StringBuilder();

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
      text.append(part);
      if (last) {
        JSONObject message = JSON.parseObject(text.toString());
        text.setLength(0);
        // Events have no id.
        Optional.ofNullable(message.getInteger("id"))
            .map(asked::remove)
            .ifPresent(response -> response.complete(message));
      }
      from.request(1);
      return null;
    }
  }
}
